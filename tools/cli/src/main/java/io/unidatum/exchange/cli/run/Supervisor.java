package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.ProcessIdentity;
import io.unidatum.exchange.cli.settings.HeapSettings;
import io.unidatum.exchange.runtime.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Starts processes, restarts those that exit, and stops them in stages. Provided that the pid file is writable, it
 * lists each process from just after its start until it is known to have exited. Thread safe.
 */
public final class Supervisor implements AutoCloseable {
    private static final long STEADY_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_MS = 50;
    private static final int MAX_DEATHS_WHILE_STARTING = 3;
    private static final long PRIORITY_INTERVAL_S = 2;

    /** The exit code of a JVM with {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY_EXIT = 3;

    private final Map<String, ManagedProcess> processes = new LinkedHashMap<>();
    private final ScheduledExecutorService executor;
    private final PidFileWriter pids;
    private final Consumer<String> console;
    private final boolean restart;
    private final Duration backoff;
    private final Duration maxBackoff;
    private boolean stopping;

    /**
     * Creates a supervisor with no processes.
     *
     * @param console receives status lines, from any thread.
     * @param backoff the delay before the first restart.
     */
    public Supervisor(
            final PidFileWriter pids,
            final Consumer<String> console,
            final boolean restart,
            final Duration backoff,
            final Duration maxBackoff) {
        this.pids = pids;
        this.console = console;
        this.restart = restart;
        this.backoff = backoff;
        this.maxBackoff = maxBackoff;
        this.executor = Executors.newSingleThreadScheduledExecutor(Daemons.named("supervisor"));
        executor.scheduleWithFixedDelay(
                this::applyPriorities, PRIORITY_INTERVAL_S, PRIORITY_INTERVAL_S, TimeUnit.SECONDS);
    }

    /**
     * Starts a process.
     *
     * @throws UserError if it cannot be started.
     */
    public synchronized void start(final ProcessSpec spec) {
        if (stopping) {
            throw new UserError("the exchange is stopping");
        }
        final ManagedProcess managed = new ManagedProcess(spec);
        processes.put(spec.name(), managed);
        launch(managed);
    }

    /**
     * Waits until a process is ready.
     *
     * @param isLate whether the time to wait has run out.
     * @throws UserError if it is not ready by then, or keeps dying; the message names its log.
     */
    public void awaitReady(final String name, final BooleanSupplier isLate) throws InterruptedException {
        final ManagedProcess managed;
        synchronized (this) {
            managed = processes.get(name);
        }
        while (!managed.spec().ready().getAsBoolean()) {
            synchronized (this) {
                if (stopping) {
                    throw new UserError("the exchange is stopping");
                }
                if (!managed.isAlive() && (!restart || managed.deaths() > MAX_DEATHS_WHILE_STARTING)) {
                    throw new UserError(
                            name + " does not start: see " + managed.spec().log());
                }
            }
            if (isLate.getAsBoolean()) {
                throw new UserError(name + " was not ready in time: see "
                        + managed.spec().log() + "; START_TIMEOUT_S sets how long to wait");
            }
            Thread.sleep(POLL_MS);
        }
        synchronized (this) {
            managed.onReady();
        }
    }

    /**
     * Stops all processes step by step. Each step signals its processes, waits, and kills those that remain.
     *
     * @param timeout the grace period of each step.
     */
    public void stop(final Duration timeout) {
        synchronized (this) {
            stopping = true;
        }
        executor.shutdownNow();
        for (final int step : steps()) {
            final List<ManagedProcess> group = group(step);
            group.forEach(ManagedProcess::signal);
            final long deadlineNs = System.nanoTime() + timeout.toNanos();
            for (final ManagedProcess managed : group) {
                end(managed, deadlineNs);
            }
        }
    }

    @Override
    public void close() {
        stop(Duration.ofSeconds(10));
    }

    private void launch(final ManagedProcess managed) {
        managed.start();
        final Process process = managed.process();
        ProcessIdentity.of(process.pid())
                .ifPresent(
                        identity -> updatePidFile(() -> pids.put(managed.spec().name(), identity)));
        process.onExit().thenAccept(ended -> died(managed, ended));
    }

    /** A low priority would prolong a process's start, so it applies only afterwards. */
    private synchronized void applyPriorities() {
        for (final ManagedProcess managed : processes.values()) {
            if (managed.hasStarted(STEADY_NS)) {
                AutogroupPriority.applyWithChildren(managed.process().toHandle());
            }
        }
    }

    private synchronized void died(final ManagedProcess managed, final Process ended) {
        if (stopping || managed.process() != ended) {
            return;
        }
        final String name = managed.spec().name();
        updatePidFile(() -> pids.markDead(name));
        final String line = name + " stopped (" + describe(managed.spec(), ended.exitValue()) + ")";
        if (!restart) {
            console.accept(line + "; it is not restarted (RESTART=false). Its log: "
                    + managed.spec().log());
            return;
        }
        final int deaths = managed.died(STEADY_NS);
        final long delayS = Math.min(maxBackoff.toSeconds(), backoff.toSeconds() << Math.min(deaths - 1, 10));
        console.accept(line + "; it restarts in " + delayS + " s. Its log: "
                + managed.spec().log());
        executor.schedule(() -> relaunch(managed), delayS, TimeUnit.SECONDS);
    }

    private synchronized void relaunch(final ManagedProcess managed) {
        if (stopping) {
            return;
        }
        try {
            launch(managed);
            console.accept(managed.spec().name() + " was restarted");
        } catch (final UserError ex) {
            console.accept(ex.getMessage());
            executor.schedule(() -> relaunch(managed), maxBackoff.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private synchronized Iterable<Integer> steps() {
        final TreeSet<Integer> steps = new TreeSet<>();
        processes.values().forEach(managed -> steps.add(managed.spec().stopStep()));
        return steps;
    }

    private synchronized List<ManagedProcess> group(final int step) {
        final List<ManagedProcess> group = new ArrayList<>(processes.values());
        group.removeIf(managed -> managed.spec().stopStep() != step);
        return group;
    }

    private void end(final ManagedProcess managed, final long deadlineNs) {
        boolean interrupted = false;
        try {
            if (!managed.awaitEnd(deadlineNs)) {
                console.accept(managed.spec().name() + " does not stop and is killed");
                managed.process().destroyForcibly().waitFor();
            }
        } catch (final InterruptedException ex) {
            interrupted = true;
            managed.process().destroyForcibly();
        }
        updatePidFile(() -> pids.remove(managed.spec().name()));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Updates the pid file and only reports failures: a full disk or missing folder must not prevent a restart or stop.
     */
    private void updatePidFile(final Runnable change) {
        try {
            change.run();
        } catch (final UserError ex) {
            console.accept(ex.getMessage());
        }
    }

    private static String describe(final ProcessSpec spec, final int exit) {
        if (exit == OUT_OF_MEMORY_EXIT && spec.environment().containsKey(LocalExchange.SHARED_MACHINE)) {
            return "OutOfMemoryError: raise " + HeapSettings.nameFor(spec.name());
        }
        return exit > 128 ? "signal " + (exit - 128) : "exit code " + exit;
    }
}
