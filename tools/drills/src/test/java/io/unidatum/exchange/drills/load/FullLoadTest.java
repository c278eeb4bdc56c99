package io.unidatum.exchange.drills.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.load.FullLoad.Pace;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FullLoadTest {
    private final Counts counts = new Counts();
    private final FullLoad load = new FullLoad(LoadSettings.of("t", 20, 1_000, 7), counts);

    @Test
    void shouldDescribeNothingWithoutSamples() {
        assertThat(load.describe()).isEmpty();
        assertThat(load.lowest()).isZero();
    }

    @Test
    void shouldReportThatFaultsStruckUnderFullLoad() {
        load.note(new Pace(1_001, false));
        load.note(new Pace(962, true));

        assertThat(load.describe()).isEqualTo("each fault struck under full load, 962 requests/s at least");
    }

    @Test
    void shouldReportWhyTheLoadFellShort() {
        load.note(new Pace(1_001, false));
        load.note(new Pace(697, true));

        assertThat(load.lowest()).isEqualTo(697);
        assertThat(load.describe())
                .isEqualTo("THE LOAD FELL SHORT of 1000 requests/s before 1 of 2 faults, 697 at worst: the answers took"
                        + " too long for 60 clients with 4 requests in flight each");
    }

    @Test
    void shouldNotWaitForeverForALoadThatTheMachineDoesNotCarry() {
        counts.sent();

        load.await(Duration.ZERO);

        assertThat(load.describe())
                .contains("FELL SHORT", "0 at worst", "the load's own process was short of CPU time");
    }
}
