package io.unidatum.exchange.cli.operator.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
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

    @Test
    void shouldRepeatAReadUntilItsResultIsFinal() throws IOException {
        final AtomicInteger calls = new AtomicInteger();
        final Waits.Read<Integer> catchingUp = () -> {
            if (calls.incrementAndGet() == 1) {
                throw new IOException("HTTP 503");
            }
            return calls.get();
        };

        assertThat(waits.read(LONG, catchingUp, call -> call == 3)).isEqualTo(3);
    }

    @Test
    void shouldEndAReadWithItsLastOutcomeAtTheLimitOrWhenInterrupted() throws IOException {
        final Waits.Read<String> failing = () -> {
            throw new IOException("HTTP 503");
        };

        assertThat(waits.read(Duration.ZERO, () -> "stale", result -> false)).isEqualTo("stale");
        assertThatThrownBy(() -> waits.read(Duration.ZERO, failing, result -> true))
                .hasMessage("HTTP 503");
        waits.interrupt();
        assertThat(waits.read(Duration.ofDays(1), () -> "stale", result -> false))
                .isEqualTo("stale");
    }

    @Test
    void shouldEndAReadWhoseThreadIsInterrupted() throws IOException {
        final AtomicInteger calls = new AtomicInteger();
        final Waits.Read<Integer> abandoned = () -> {
            Thread.currentThread().interrupt();
            return calls.incrementAndGet();
        };

        try {
            assertThat(waits.read(LONG, abandoned, call -> call == 3)).isEqualTo(2);
        } finally {
            Thread.interrupted();
        }
    }
}
