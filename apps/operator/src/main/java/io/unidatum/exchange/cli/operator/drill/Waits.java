package io.unidatum.exchange.cli.operator.drill;

import io.unidatum.exchange.cli.operator.admin.action.Durations;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The drill's waits. Each has a limit, and all end at once when the operator interrupts the drill. Thread safe. */
final class Waits {
    static final String INTERRUPTED = "the drill was interrupted";

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final Duration READ_INTERVAL = Duration.ofMillis(500);

    private volatile boolean isInterrupted;

    /** A request that is safe to repeat. */
    interface Read<T> {
        T get() throws IOException;
    }

    void interrupt() {
        isInterrupted = true;
    }

    boolean isInterrupted() {
        return isInterrupted;
    }

    /** Returns whether the condition came true in time. */
    boolean until(final Duration limit, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (mustEnd() || System.nanoTime() - startNs > limit.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return true;
    }

    /**
     * Repeats a read that fails or whose result is not final, because a gateway may still be catching up. Once the time
     * is up, the outcome is that of one last read.
     */
    <T> T read(final Duration limit, final Read<T> read, final Predicate<T> isFinal) throws IOException {
        final long startNs = System.nanoTime();
        while (true) {
            final boolean isLast = mustEnd() || System.nanoTime() - startNs >= limit.toNanos();
            try {
                final T result = read.get();
                if (isLast || isFinal.test(result)) {
                    return result;
                }
            } catch (final IOException ex) {
                if (isLast) {
                    throw ex;
                }
            }
            until(READ_INTERVAL, () -> false);
        }
    }

    /** Fetches what a check needs. If that fails or takes too long, the check is recorded as unknown. */
    <T> Optional<T> fetch(final String check, final Duration limit, final Callable<T> source, final Verdict verdict) {
        final FutureTask<T> task = new FutureTask<>(source);
        if (!isInterrupted) {
            Daemons.start("drill-check", task);
        }
        if (!until(limit, task::isDone)) {
            task.cancel(true);
            verdict.unknown(
                    check, isInterrupted ? INTERRUPTED : "no result after " + Durations.format(limit.toNanos()));
            return Optional.empty();
        }
        try {
            return Optional.of(task.get());
        } catch (final ExecutionException ex) {
            verdict.unknown(
                    check,
                    Objects.toString(ex.getCause().getMessage(), ex.getCause().toString()));
        } catch (final InterruptedException ex) {
            interrupt();
            verdict.unknown(check, INTERRUPTED);
        }
        return Optional.empty();
    }

    /** {@link #fetch} interrupts the thread of a check that it has abandoned. Such a thread can no longer park. */
    private boolean mustEnd() {
        return isInterrupted || Thread.currentThread().isInterrupted();
    }
}
