package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Simulates CPU steal by repeatedly suspending and resuming a process. */
public final class Stutter implements Fault {
    private final String role;
    private final String victim;
    private final Duration pause;
    private final Duration runs;
    private final Processes processes;
    private final CountDownLatch end = new CountDownLatch(1);
    private Thread thread;

    /** Creates a fault that alternates between pauses of {@code pause} and running periods of {@code runs}. */
    public Stutter(
            final RunningExchange exchange,
            final String role,
            final String victim,
            final Duration pause,
            final Duration runs) {
        this.role = role;
        this.victim = victim;
        this.pause = pause;
        this.runs = runs;
        this.processes = exchange.processes();
    }

    @Override
    public String description() {
        return victim + " (" + role + ") is frozen for " + pause.toMillis() + " ms every "
                + pause.plus(runs).toMillis() + " ms";
    }

    @Override
    public void begin() {
        final long pid = processes.pid(victim);
        thread = Daemons.start("stutter", () -> steal(pid));
    }

    private void steal(final long pid) {
        try {
            do {
                processes.freeze(pid, true);
                try {
                    end.await(pause.toMillis(), TimeUnit.MILLISECONDS);
                } finally {
                    processes.freeze(pid, false);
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
