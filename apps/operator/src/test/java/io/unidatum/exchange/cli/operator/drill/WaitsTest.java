package io.unidatum.exchange.cli.operator.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WaitsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Waits waits = new Waits();
    private final Verdict verdict = new Verdict();

    @Test
    void shouldLeaveACheckUnknownThatTimesOutFailsOrIsInterrupted() {
        final Callable<String> failing = () -> {
            throw new IOException("connection refused");
        };

        assertThat(waits.fetch("quick", LONG, () -> "done", verdict)).hasValue("done");
        assertThat(waits.fetch("slow", Duration.ofMillis(10), new CompletableFuture<String>()::get, verdict))
                .isEmpty();
        assertThat(waits.fetch("failing", LONG, failing, verdict)).isEmpty();
        waits.interrupt();
        assertThat(waits.fetch("late", LONG, () -> "done", verdict)).isEmpty();

        assertThat(verdict.outcome()).isEqualTo(DrillOutcome.UNKNOWN);
        assertThat(verdict.problems())
                .containsExactly(
                        "slow: no result after 10ms", "failing: connection refused", "late: the drill was interrupted");
    }
}
