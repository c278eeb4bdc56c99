package io.unidatum.exchange.benchmarks.book;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses tiny flows to check that the benchmark runs and the engines agree. Speed is not measured. */
@Slow
class BookContestTest {
    private static final int MESSAGES = 20_000;

    @ParameterizedTest
    @ValueSource(strings = {"touch", "static", "swing", "crash", "mixed"})
    void shouldMakeTheSameTradesInAllEngines(final String name) {
        final BookFlow flow = Flows.generate(name, MESSAGES, 7);

        final List<Contest.Result> results = new Contest(Contest.ENGINES, 1, 0).run(flow, new Reports());

        assertThat(flow.measured()).isEqualTo(MESSAGES);
        assertThat(results).extracting(Contest.Result::digest).doesNotContain(0L);
        assertThat(results)
                .extracting(Contest.Result::digest)
                .containsOnly(results.get(0).digest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"touch", "crash"})
    void shouldGenerateTheSameFlowFromTheSameSeed(final String name) {
        assertThat(Flows.generate(name, MESSAGES, 7).words())
                .isEqualTo(Flows.generate(name, MESSAGES, 7).words());
    }

    @ParameterizedTest
    @ValueSource(strings = {"touch", "mixed"})
    void shouldAllocateNothingInSteadyState(final String name) {
        assertThat(Allocation.ofSteadyState(Flows.generate(name, MESSAGES, 7))).isZero();
    }
}
