package io.unidatum.exchange.system;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/**
 * Benchmarks of the book, state machine, cluster and ledger must not depend on the launcher, gateway or publisher. The
 * end-to-end benchmark uses only public interfaces, as drills do.
 */
@ArchTag("slow")
@AnalyzeClasses(packages = "io.unidatum.exchange.benchmarks", importOptions = ImportOption.DoNotIncludeTests.class)
class BenchmarkDependencyTest {
    private static final String ROOT = "io.unidatum.exchange.";
    private static final String DISTRIBUTION = ROOT + "benchmarks.Distribution";

    @ArchTest
    static final ArchRule BENCHMARKS_KNOW_NO_LAUNCHER = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + "benchmarks.retention")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(ROOT + "cli..", ROOT + "gateway..", ROOT + "marketdata..");

    /**
     * The retention benchmark may call the gateway's queries directly. It counts the rows that they read, which
     * requires access to their database connection.
     */
    @ArchTest
    static final ArchRule RETENTION_KNOWS_ONLY_THE_GATEWAYS_QUERIES = noClasses()
            .that()
            .resideInAPackage(ROOT + "benchmarks.retention")
            .should()
            .dependOnClassesThat(resideInAnyPackage(ROOT + "cli..", ROOT + "gateway..", ROOT + "marketdata..")
                    .and(resideOutsideOfPackages(ROOT + "gateway.core.history", ROOT + "gateway.core.view")));

    @ArchTest
    static final ArchRule ONLY_PATH_WIDTH_AND_CAPACITY_KNOW_A_RUNNING_EXCHANGE = noClasses()
            .that()
            .resideOutsideOfPackages(ROOT + "benchmarks.path", ROOT + "benchmarks.width", ROOT + "benchmarks.capacity")
            .and()
            .doNotHaveFullyQualifiedName(DISTRIBUTION)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "drills..");

    @ArchTest
    static final ArchRule DISTRIBUTION_KNOWS_ONLY_HOW_TO_GET_AN_EARLIER_BUILD = noClasses()
            .that()
            .haveFullyQualifiedName(DISTRIBUTION)
            .should()
            .dependOnClassesThat(resideInAnyPackage(ROOT + "drills..").and(not(simpleName("OlderBuild"))));
}
