package io.unidatum.exchange.benchmarks.curve;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.path.Throughput;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverloadVerdictTest {
    private static final long MS = 1_000_000;

    @Test
    void shouldPassQuickRefusalsAtFullThroughput() {
        assertThat(problems(second(80, 120), 0, 0)).isEmpty();
    }

    @Test
    void shouldFailIfThroughputFallsOrTheLedgerIsLeftBehind() {
        assertThat(problems(second(79, 121), 0, 0)).containsExactly("throughput fell below 80 %");
        assertThat(problems(second(100, 100), 300 * MS, 0)).containsExactly("throughput fell below 80 %");
    }

    @Test
    void shouldFailIfTheExcessIsOnlyLeftForLater() {
        assertThat(problems(second(200, 0), 1_000 * MS, 0)).containsExactly("no order was refused");
    }

    @Test
    void shouldFailSlowResponses() {
        final Sample sample = second(100, 100);
        sample.refusalLatency(260 * MS);
        sample.latency(1_100 * MS);

        assertThat(problems(sample, 0, 0))
                .containsExactly("p99 of refusals is above 250 ms", "p99 of accepted orders is above 1000 ms");
    }

    @Test
    void shouldFailOtherErrorsAndElections() {
        final Sample sample = second(100, 99);
        sample.answered(false);

        assertThat(problems(sample, 0, 1))
                .containsExactly("orders neither accepted nor refused: 1", "there was an election");
    }

    @Test
    void shouldTellUnsentOrdersFromUnansweredOnes() {
        final Sample sample = second(100, 99);
        sample.gaveUp();

        assertThat(problems(sample, 0, 0)).containsExactly("orders that found no free connection in time: 1");
    }

    @Test
    void shouldJudgeThroughputByTheMedianTurnButElectionsByAll() {
        final CurvePoint median = turn(second(79, 121), 0, 0);
        final OverloadVerdict verdict =
                new OverloadVerdict(List.of(median, turn(second(120, 80), 0, 1), turn(second(70, 130), 0, 0)));

        assertThat(verdict.medianTurn()).isSameAs(median);
        assertThat(verdict.problems()).containsExactly("throughput fell below 80 %", "there was an election");
    }

    @Test
    void shouldCompareBuildsByTheMedianTurn() {
        final OverloadVerdict verdict = new OverloadVerdict(
                List.of(turn(second(120, 80), 0, 0), turn(second(75, 125), 0, 1), turn(second(70, 130), 0, 0)));

        assertThat(verdict.figures("rest_"))
                .containsEntry(new Figure("rest_sustainable_per_second", "orders/s"), 100.0)
                .containsEntry(new Figure("rest_overload_throughput", "x"), 0.75)
                .containsEntry(new Figure("rest_overload_elections", "elections"), 1.0);
    }

    private static Sample second(final int accepted, final int refused) {
        final Sample sample = new Sample();
        IntStream.range(0, accepted).forEach(order -> sample.answered(true));
        IntStream.range(0, refused).forEach(order -> sample.refused());
        sample.latency(900 * MS);
        sample.refusalLatency(240 * MS);
        sample.duration(1_000 * MS);
        return sample;
    }

    private static List<String> problems(final Sample sample, final long catchUpNs, final long elections) {
        return new OverloadVerdict(List.of(turn(sample, catchUpNs, elections))).problems();
    }

    private static CurvePoint turn(final Sample sample, final long catchUpNs, final long elections) {
        return new CurvePoint(200, new ClosedLoopRates(100, 100), new Throughput(sample, catchUpNs), elections);
    }
}
