package io.unidatum.exchange.system;

import static io.unidatum.exchange.system.ProductClasses.noProductClassesThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.unidatum.exchange.client.journal.FaultPolicy;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.StateFollower;
import io.unidatum.exchange.client.journal.StateImage;

/** Every copy of the state is built by {@link StateFollower}, so that each has an explicit policy for faults. */
@ArchTag("slow")
@AnalyzeClasses(
        packages = "io.unidatum.exchange",
        importOptions = {ImportOption.DoNotIncludeTests.class, WithoutTestSupport.class})
class OneFollowerTest {
    @ArchTest
    static final ArchRule ONLY_THE_FOLLOWER_LOADS_SNAPSHOTS = noProductClassesThat()
            .doNotBelongToAnyOf(StateFollower.class, StateImage.class)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(StateImage.class);

    /**
     * There are two exceptions: the ledger resumes at its stored position, and operator commands print ranges of
     * events.
     */
    @ArchTest
    static final ArchRule ONLY_CONSUMERS_WITH_A_POSITION_READ_THE_JOURNAL_DIRECTLY = noProductClassesThat()
            .resideOutsideOfPackages("..client.journal", "..exchange.ledger..", "..cli.operator..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(JournalReader.class);

    @ArchTest
    static final ArchRule ONLY_OPERATORS_DISPLAYS_RELOAD_AFTER_ANY_FAULT = noProductClassesThat()
            .resideOutsideOfPackages("..client.journal", "..cli.operator.state")
            .should()
            .accessField(FaultPolicy.class, "ALWAYS_RELOAD");
}
