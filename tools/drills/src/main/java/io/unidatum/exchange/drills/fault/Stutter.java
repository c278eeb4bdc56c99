package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Simulates CPU steal by repeatedly suspending and resuming a process or a thread. */
public final class Stutter implements Fault {
    private final String victim;
    private final Duration pause;
    private final Duration runs;
    private final Supplier<Consumer<Boolean>> findFreezer;
    private final CountDownLatch end = new CountDownLatch(1);
    private Thread thread;

    /** Creates a fault that alternates between pauses of {@code pause} and running periods of {@code runs}. */
    public Stutter(
            final RunningExchange exchange,
            final String role,
            final String victim,
            final Duration pause,
            final Duration runs) {
        this(victim + " (" + role + ")", () -> freezer(exchange.processes(), victim), pause, runs);
    }

    /**
     * Creates the fault for an arbitrary target. {@code findFreezer} supplies a callback that suspends the target when
     * passed true and resumes it when passed false.
     */
    public Stutter(
            final String victim,
            final Supplier<Consumer<Boolean>> findFreezer,
            final Duration pause,
            final Duration runs) {
        this.victim = victim;
        this.pause = pause;
        this.runs = runs;
        this.findFreezer = findFreezer;
    }

    @Override
    public String description() {
        return victim + " is frozen for " + pause.toMillis() + " ms every "
                + pause.plus(runs).toMillis() + " ms";
    }

    @Override
    public void begin() {
        final Consumer<Boolean> freezer = findFreezer.get();
        thread = Daemons.start("stutter", () -> steal(freezer));
    }

    private static Consumer<Boolean> freezer(final Processes processes, final String process) {
        final long pid = processes.pid(process);
        return isFrozen -> processes.freeze(pid, isFrozen);
    }

    private void steal(final Consumer<Boolean> freezer) {
        try {
            do {
                freezer.accept(true);
                try {
                    end.await(pause.toMillis(), TimeUnit.MILLISECONDS);
                } finally {
                    freezer.accept(false);
                }
            } while (!end.await(runs.toMillis(), TimeUnit.MILLISECONDS));
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void heal() {
        end.countDown();
        Unchecked.await(thread::join);
    }
}
