package io.unidatum.exchange;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.unidatum.exchange.book.MatchingBook;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.node.ExchangeNode;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Random;

/** Checks package dependencies. In particular, the engine must not use Aeron, clocks or logging. */
@AnalyzeClasses(packages = "io.unidatum.exchange", importOptions = ArchitectureTest.NodeModules.class)
@ArchTag("slow")
class ArchitectureTest {
    private static final List<Class<?>> ONE_OF_EACH_MODULE =
            List.of(ExchangeNode.class, MatchingBook.class, Ed25519Key.class, Side.class);

    /** Selects the jars or folders that a node consists of. The class path also holds fixtures and tests. */
    static final class NodeModules implements ImportOption {
        private static final List<String> ROOTS = ONE_OF_EACH_MODULE.stream()
                .map(type ->
                        type.getProtectionDomain().getCodeSource().getLocation().getPath())
                .toList();

        @Override
        public boolean includes(final Location location) {
            return ROOTS.stream().anyMatch(location::contains);
        }
    }

    @ArchTest
    static void shouldCheckTheNodesModulesAndNoFixture(final JavaClasses classes) {
        assertThat(ONE_OF_EACH_MODULE).allMatch(classes::contain);
        assertThat(List.of(ExchangeTestCluster.class, Slow.class, ArchitectureTest.class))
                .noneMatch(classes::contain);
    }

    @ArchTest
    static final ArchRule ENGINE_IS_PURE = classes()
            .that()
            .resideInAPackage("io.unidatum.exchange.engine..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java.lang..",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    "java.nio",
                    "org.agrona..",
                    "io.unidatum.exchange.book..",
                    "io.unidatum.exchange.engine..",
                    "io.unidatum.exchange.protocol..",
                    "io.unidatum.exchange.sbe..");

    @ArchTest
    static final ArchRule NOTHING_DETERMINISTIC_READS_A_CLOCK_OR_CHANCE = noClasses()
            .that()
            .resideInAnyPackage("io.unidatum.exchange.book..", "io.unidatum.exchange.engine..")
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "getenv", String.class)
            .orShould()
            .callMethod(System.class, "getProperty", String.class)
            .orShould()
            .callMethod(System.class, "identityHashCode", Object.class)
            .orShould()
            .callMethod(Math.class, "random")
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Random.class);

    @ArchTest
    static final ArchRule NOTHING_BELOW_KNOWS_THE_NODE = classes()
            .that()
            .resideInAPackage("io.unidatum.exchange.node..")
            .should()
            .onlyHaveDependentClassesThat()
            .resideInAnyPackage("io.unidatum.exchange.node..")
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule NODE_USES_NO_REFLECTION = noClasses()
            .that()
            .resideInAPackage("io.unidatum.exchange.node..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Field.class, Method.class, StackWalker.class, StackTraceElement.class)
            .because("whatever the node needs of Aeron's internals belongs in the module aeron-patch");

    @ArchTest
    static final ArchRule NO_CIRCLES_BETWEEN_PACKAGES =
            slices().matching("io.unidatum.exchange.(**)").should().beFreeOfCycles();
}
