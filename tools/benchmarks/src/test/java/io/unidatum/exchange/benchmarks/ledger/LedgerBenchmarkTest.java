package io.unidatum.exchange.benchmarks.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LedgerBenchmarkTest {
    @Test
    void shouldRefusePacedFiguresIfEitherBuildFellBehind() {
        assertThat(LedgerBenchmark.isSustained(paced(3_900, 3_800), 4_000)).isTrue();
        assertThat(LedgerBenchmark.isSustained(paced(3_900, 2_000), 4_000)).isFalse();
        assertThat(LedgerBenchmark.isSustained(paced(2_000, 3_800), 4_000)).isFalse();
    }

    private static TurnResults paced(final double own, final double earlier) {
        final Figure rate = new Figure("makers.paced.orders_per_second", "orders/s");
        return new TurnResults(List.of(Map.of(rate, own)), List.of(Map.of(rate, earlier)));
    }
}
