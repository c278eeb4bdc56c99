package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GenerationsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:30:00Z");

    private final Generations generations = new Generations(2, 3, 2);
    private final List<OffSiteCopy> kept = new ArrayList<>();
    private Instant now = START;

    @Test
    void shouldKeepTheNewestAndTheFirstOfEachDayAndMonth() {
        backUpHourly(70 * 24, true);

        assertThat(kept)
                .map(copy -> copy.time().toString())
                .containsExactly(
                        "2026-02-01T00:30:00Z",
                        "2026-03-01T00:30:00Z",
                        "2026-03-09T00:30:00Z",
                        "2026-03-10T00:30:00Z",
                        "2026-03-11T00:30:00Z",
                        "2026-03-11T22:30:00Z",
                        "2026-03-11T23:30:00Z");
    }

    @Test
    void shouldLoseNoPairWhilePostgresKeepsFailing() {
        backUpHourly(5 * 24, true);
        final List<OffSiteCopy> pairs = List.copyOf(kept);

        backUpHourly(100 * 24, false);

        assertThat(kept).containsAll(pairs).hasSize(pairs.size() + 2);
    }

    @Test
    void shouldKeepTheLastRehearsedPairWhateverItsAge() {
        final OffSiteCopy rehearsed = new OffSiteCopy("rehearsed", START, true, true, true);
        kept.add(rehearsed);

        backUpHourly(200 * 24, true);

        assertThat(kept).contains(rehearsed);
        assertThat(Generations.dispensable(kept)).isEqualTo(kept.subList(1, kept.size() - 1));
    }

    private void backUpHourly(final int hours, final boolean hasDatabase) {
        for (int i = 0; i < hours; i++) {
            kept.add(new OffSiteCopy("", now, true, hasDatabase, false));
            kept.removeAll(generations.expired(kept));
            now = now.plus(Duration.ofHours(1));
        }
    }
}
