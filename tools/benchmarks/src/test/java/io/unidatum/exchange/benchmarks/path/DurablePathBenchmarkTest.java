package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DurablePathBenchmarkTest {
    @Test
    void shouldRefuseBuildsThatTradeDifferentShares() {
        assertThat(DurablePathBenchmark.haveSameTrades(trades(0.49, 0.5))).isTrue();
        assertThat(DurablePathBenchmark.haveSameTrades(trades(0.4, 0.5))).isFalse();
        assertThat(DurablePathBenchmark.haveSameTrades(trades(0.5, 0))).isFalse();
    }

    private static TurnResults trades(final double own, final double earlier) {
        final Figure figure = new Figure("binary_trades", "1/order");
        return new TurnResults(List.of(Map.of(figure, own)), List.of(Map.of(figure, earlier)));
    }
}
