package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowPaceTest {
    private final WindowPace pace = new WindowPace(500);

    @ParameterizedTest
    @CsvSource({"3, 3", "9, 27", "30, 300", "60000, 500"})
    void shouldTakeASmallerShareOfTheTimeTheSlowerStoringIs(final long storingMs, final long windowMs) {
        store(storingMs, storingMs, storingMs);

        assertThat(pace.minWindowMs()).isEqualTo(windowMs);
    }

    @Test
    void shouldIgnoreOneSlowCommit() {
        store(3, 3, 3, 200);

        assertThat(pace.minWindowMs()).isEqualTo(3);
    }

    @Test
    void shouldStaySlowThoughASaturatedMachineStoresSomeWindowsQuickly() {
        store(9, 21, 13, 30, 16, 9);

        assertThat(pace.minWindowMs()).isEqualTo(147);
    }

    @Test
    void shouldRecoverAfterFiveFastCommits() {
        store(200, 200, 200, 200, 200, 200, 3, 3, 3, 3, 3);

        assertThat(pace.minWindowMs()).isEqualTo(3);
    }

    @Test
    void shouldRecoverAtOnceWhenThereIsNothingToSettle() {
        store(200, 200, 200);

        pace.onEmpty();

        assertThat(pace.minWindowMs()).isZero();
    }

    @Test
    void shouldNotMistakeAClockThatWasSetBackForASlowCommit() {
        store(-60_000, -60_000, -60_000, -60_000, -60_000, -60_000);

        assertThat(pace.minWindowMs()).isZero();
    }

    private void store(final long... durationsMs) {
        for (final long durationMs : durationsMs) {
            pace.onStored(durationMs);
        }
    }
}
