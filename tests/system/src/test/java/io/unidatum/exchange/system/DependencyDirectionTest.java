package io.unidatum.exchange.system;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static io.unidatum.exchange.system.ProductClasses.noProductClassesThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.TextFile;
import io.unidatum.exchange.runtime.settings.PathText;
import java.util.stream.Stream;

/** Dependencies run one way: schemas, then client and cluster service, then gateway and adapters, then the launcher. */
@ArchTag("slow")
@AnalyzeClasses(
        packages = "io.unidatum.exchange",
        importOptions = {ImportOption.DoNotIncludeTests.class, WithoutTestSupport.class})
class DependencyDirectionTest {
    private static final String ROOT = "io.unidatum.exchange.";
    private static final String[] SERVICE = {ROOT + "engine..", ROOT + "node.."};
    private static final String[] EDGES = {
        ROOT + "gateway..",
        ROOT + "marketdata..",
        ROOT + "ledger..",
        ROOT + "custody..",
        ROOT + "decoin..",
        ROOT + "audit..",
        ROOT + "backend..",
        ROOT + "accounts..",
        ROOT + "devnet.."
    };

    @ArchTest
    static final ArchRule SCHEMAS_AND_RUNTIME_KNOW_NOBODY = noProductClassesThat()
            .resideInAnyPackage(ROOT + "sbe..", ROOT + "protocol..", ROOT + "runtime..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(concat(concat(SERVICE, EDGES), ROOT + "client..", ROOT + "cli.."));

    @ArchTest
    static final ArchRule ORDER_BOOK_KNOWS_NOBODY = noProductClassesThat()
            .resideInAPackage(ROOT + "book..")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("io.unidatum.exchange..").and(resideOutsideOfPackage(ROOT + "book..")));

    @ArchTest
    static final ArchRule BENCHMARKS_ARE_NOBODYS_DEPENDENCY = noProductClassesThat()
            .resideOutsideOfPackage(ROOT + "benchmarks..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "benchmarks..");

    @ArchTest
    static final ArchRule DRILLS_ARE_NOBODYS_DEPENDENCY = noProductClassesThat()
            .resideOutsideOfPackage(ROOT + "drills..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "drills..");

    @ArchTest
    static final ArchRule DRIVER_USES_NO_OTHER_MODULE = usesOnly("driver");

    @ArchTest
    static final ArchRule DRIVER_IS_FOR_TESTS_AND_DEVELOPMENT_TOOLS = noProductClassesThat()
            .resideOutsideOfPackages(
                    packages("driver", "drills", "benchmarks", "fixtures", "cli.demo", "cli.replay", "cli.rest"))
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "driver..");

    @ArchTest
    static final ArchRule SIMULATOR_IS_NOBODYS_DEPENDENCY = noProductClassesThat()
            .resideOutsideOfPackage(ROOT + "simulator..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "simulator..");

    @ArchTest
    static final ArchRule DRILLS_SEE_THE_EXCHANGE_FROM_OUTSIDE = noProductClassesThat()
            .resideInAPackage(ROOT + "drills..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(concat(concat(SERVICE, EDGES), ROOT + "client..", ROOT + "cli.."))
                    .and(resideOutsideOfPackage(ROOT + "client.binary")));

    @ArchTest
    static final ArchRule CLUSTER_SERVICE_KNOWS_NO_CLIENT_AND_NO_EDGE = noProductClassesThat()
            .resideInAnyPackage(SERVICE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(concat(EDGES, ROOT + "client..", ROOT + "cli.."));

    /** The types of the engine's inner packages that a host needs in order to call the state machine. */
    private static final String ENGINE_HOST_TYPES = ".*\\.(Bytes32|FrameSink|JournalRetention|KeyedSnapshotSink"
            + "|SenderCheck|SnapshotKey|SnapshotMessageSink);?";

    /** The classes of these packages are public only because the engine's packages use each other. */
    @ArchTest
    static final ArchRule INNER_PACKAGES_OF_THE_ENGINE_ARE_PRIVATE = noProductClassesThat()
            .resideOutsideOfPackage(ROOT + "engine..")
            .should()
            .dependOnClassesThat(resideInAPackage(ROOT + "engine..")
                    .and(resideOutsideOfPackage(ROOT + "engine"))
                    .and(not(nameMatching(ENGINE_HOST_TYPES))));

    @ArchTest
    static final ArchRule ENGINE_HAS_NO_PUBLIC_MUTABLE_FIELD = fields().that()
            .arePublic()
            .and()
            .areDeclaredInClassesThat()
            .resideInAPackage(ROOT + "engine..")
            .should()
            .beFinal();

    @ArchTest
    static final ArchRule CLIENT_KNOWS_NO_SERVICE_AND_NO_EDGE = noProductClassesThat()
            .resideInAPackage(ROOT + "client..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(concat(concat(SERVICE, EDGES), ROOT + "cli.."));

    @ArchTest
    static final ArchRule EDGES_KNOW_NO_SERVICE_AND_NO_LAUNCHER = noProductClassesThat()
            .resideInAnyPackage(EDGES)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(concat(SERVICE, ROOT + "cli.."));

    @ArchTest
    static final ArchRule GATEWAY_IS_NOBODYS_DEPENDENCY_BUT_THE_LAUNCHERS = nobodyButLauncherUses("gateway");

    @ArchTest
    static final ArchRule MARKET_DATA_IS_NOBODYS_DEPENDENCY_BUT_THE_LAUNCHERS = nobodyButLauncherUses("marketdata");

    @ArchTest
    static final ArchRule LEDGER_IS_THE_DEPENDENCY_OF_ITS_COMPANIONS_AND_LAUNCHER_ALONE = nobodyButLauncherUses(
            "ledger", ROOT + "custody..", ROOT + "decoin..", ROOT + "audit..", ROOT + "backend..");

    @ArchTest
    static final ArchRule BACK_END_IS_NOBODYS_DEPENDENCY_BUT_THE_LAUNCHERS = nobodyButLauncherUses("backend");

    @ArchTest
    static final ArchRule CUSTODY_IS_THE_DEPENDENCY_OF_DECOIN_AUDIT_AND_LAUNCHER_ALONE =
            nobodyButLauncherUses("custody", ROOT + "decoin..", ROOT + "audit..");

    @ArchTest
    static final ArchRule NETWORKS_KNOW_NOTHING_OF_THE_EXCHANGE = noProductClassesThat()
            .resideInAPackage(ROOT + "network..")
            .should()
            .dependOnClassesThat(resideInAPackage("io.unidatum.exchange..")
                    .and(resideOutsideOfPackage(ROOT + "network.."))
                    .and(resideOutsideOfPackage(ROOT + "runtime.http"))
                    .and(not(belongToAnyOf(DurableFiles.class, PathText.class, TextFile.class))));

    @ArchTest
    static final ArchRule DECOIN_IS_THE_DEPENDENCY_OF_AUDIT_AND_LAUNCHER_ALONE =
            nobodyButLauncherUses("decoin", ROOT + "audit..");

    @ArchTest
    static final ArchRule AUDIT_IS_NOBODYS_DEPENDENCY_BUT_THE_LAUNCHERS = nobodyButLauncherUses("audit");

    @ArchTest
    static final ArchRule ACCOUNTS_IS_NOBODYS_DEPENDENCY_BUT_THE_LAUNCHERS = nobodyButLauncherUses("accounts");

    @ArchTest
    static final ArchRule DEVNET_IS_NOBODYS_DEPENDENCY_BUT_THE_LAUNCHERS = nobodyButLauncherUses("devnet");

    /** Anvil is a third-party program, which drills run externally as they do PostgreSQL. */
    @ArchTest
    static final ArchRule ANVIL_IS_FOR_THE_LAUNCHER_AND_DRILLS = nobodyButLauncherUses("anvil", ROOT + "drills..");

    @ArchTest
    static final ArchRule VAULT_IS_NOBODYS_DEPENDENCY_BUT_THE_LAUNCHERS = nobodyButLauncherUses("vault");

    @ArchTest
    static final ArchRule WEBHOOKS_ARE_NOBODYS_DEPENDENCY_BUT_THE_LAUNCHERS = nobodyButLauncherUses("webhooks");

    @ArchTest
    static final ArchRule WEBHOOK_SENDER_KNOWS_NOTHING_OF_THE_INSIDE = noProductClassesThat()
            .resideInAPackage(ROOT + "webhooks..")
            .should()
            .dependOnClassesThat(resideInAPackage("io.unidatum.exchange..")
                    .and(resideOutsideOfPackage(ROOT + "webhooks.."))
                    .and(resideOutsideOfPackage(ROOT + "runtime..")));

    @ArchTest
    static final ArchRule WEB_PAGES_USE_ONLY_THE_RUNTIME = usesOnly("web", "runtime");

    @ArchTest
    static final ArchRule RUNTIME_USES_NO_OTHER_MODULE = usesOnly("runtime");

    @ArchTest
    static final ArchRule SCHEMAS_USE_NO_OTHER_MODULE = usesOnly("protocol", "sbe");

    @ArchTest
    static final ArchRule CLIENT_LIBRARIES_USE_NO_APPLICATION = usesOnly("client", "runtime", "protocol", "sbe");

    @ArchTest
    static final ArchRule ONLY_THE_ROOT_COMMAND_USES_THE_OPERATORS_PAGE = noProductClassesThat()
            .resideOutsideOfPackages(ROOT + "cli", ROOT + "cli.page..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "cli.page..");

    @ArchTest
    static final ArchRule PROCESSES_START_WITHOUT_OPERATORS_COMMANDS = noProductClassesThat()
            .resideInAnyPackage(packages(
                    "cli.process",
                    "cli.base",
                    "cli.execution",
                    "cli.serving",
                    "cli.settings",
                    "cli.memory",
                    "cli.running"))
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "cli.operator..");

    @ArchTest
    static final ArchRule OPERATORS_TOOLS_USE_NO_PROCESS_COMMAND = noProductClassesThat()
            .resideInAnyPackage(packages("cli.operator", "cli.page"))
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "cli.process..");

    @ArchTest
    static final ArchRule GATEWAY_MONITORING_USES_NO_PROTOCOL = noProductClassesThat()
            .resideInAPackage(ROOT + "gateway.ops..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "gateway.protocol..");

    /** Lists what is allowed, so that the rule also covers modules that are added later. */
    private static ArchRule usesOnly(final String name, final String... allowed) {
        return noProductClassesThat()
                .resideInAPackage(ROOT + name + "..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.unidatum.exchange..")
                        .and(not(resideInAnyPackage(packages(concat(allowed, name))))));
    }

    private static String[] packages(final String... names) {
        return Stream.of(names).map(name -> ROOT + name + "..").toArray(String[]::new);
    }

    private static ArchRule nobodyButLauncherUses(final String name, final String... users) {
        return noProductClassesThat()
                .resideOutsideOfPackages(concat(users, ROOT + name + "..", ROOT + "cli.."))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + name + "..");
    }

    private static String[] concat(final String[] first, final String... more) {
        final String[] all = java.util.Arrays.copyOf(first, first.length + more.length);
        System.arraycopy(more, 0, all, first.length, more.length);
        return all;
    }
}
