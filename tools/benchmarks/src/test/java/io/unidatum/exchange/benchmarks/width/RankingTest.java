package io.unidatum.exchange.benchmarks.width;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RankingTest {
    private final Ranking ranking = new Ranking(
            survey(Map.of(
                    "download", new Timing(100, 100, 1_000),
                    "page", new Timing(1, 1, 100),
                    "broken", new Timing(1, 1, 100))),
            survey(Map.of("download", new Timing(1_000, 1_000, 10_000), "page", new Timing(3, 3, 100))));

    @Test
    void shouldNotHoldALargerResponseAgainstAnOperation() {
        assertThat(ranking.byGrowth()).containsExactly("page", "download");
    }

    @Test
    void shouldRankByTheTimeAtTheLargeSize() {
        assertThat(ranking.byTime()).containsExactly("download", "page");
    }

    private static Survey survey(final Map<String, Timing> timings) {
        return new Survey(timings, Map.of(), Map.of());
    }
}
