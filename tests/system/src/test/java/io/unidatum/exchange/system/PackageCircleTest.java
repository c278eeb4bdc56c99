package io.unidatum.exchange.system;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/**
 * No package depends on itself by way of others, those of benchmarks and tools included; and the gateway's protocols
 * are translations of its core.
 */
@AnalyzeClasses(
        packages = "io.unidatum.exchange",
        importOptions = {ImportOption.DoNotIncludeTests.class, WithoutTestSupport.class})
class PackageCircleTest {
    @ArchTest
    static final ArchRule NO_CIRCLES_BETWEEN_PACKAGES =
            slices().matching("io.unidatum.exchange.(**)").should().beFreeOfCycles();

    private static final String GATEWAY = "io.unidatum.exchange.gateway.";

    @ArchTest
    static final ArchRule THE_CORE_KNOWS_NO_PROTOCOL = noClasses()
            .that()
            .resideInAPackage(GATEWAY + "core..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(GATEWAY + "protocol..", GATEWAY + "ops..");

    /** The binary port hands commands and private events on as they come, without a copy of each. */
    private static final String DIRECT =
            GATEWAY + "protocol.binary\\.(PendingResponse|BinaryCommandHandler|MessageEncoder|PrivateEvents)(\\$.*)?";

    @ArchTest
    static final ArchRule PROTOCOLS_DO_NOT_KNOW_THE_CLUSTER_CLIENT = noClasses()
            .that()
            .resideInAnyPackage(
                    GATEWAY + "protocol.rest..",
                    GATEWAY + "protocol.websocket..",
                    GATEWAY + "protocol.spotapi..",
                    GATEWAY + "protocol.fix..",
                    GATEWAY + "protocol.binary..")
            .and()
            .haveNameNotMatching(DIRECT)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.unidatum.exchange.client..");
}
