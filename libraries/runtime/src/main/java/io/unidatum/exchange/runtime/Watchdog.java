package io.unidatum.exchange.runtime;

import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Detects a worker thread that has blocked or died. Such a worker cannot update its own health, so the check runs on
 * the thread that reads the health. Watching starts with the first {@link #progress()}. Thread safe.
 */
public final class Watchdog {
    /**
     * The default time without progress after which a worker is considered stuck. It is several times the longest
     * timeout of a call to a node, the vault or the cluster.
     */
    public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(2);

    private final String worker;
    private final long limitNs;
    private final NanoClock clock;
    private volatile long progressNs;
    private volatile boolean isStarted;

    public Watchdog(final String worker, final Duration limit) {
        this(worker, limit, SystemNanoClock.INSTANCE);
    }

    public Watchdog(final String worker, final Duration limit, final NanoClock clock) {
        this.worker = worker;
        this.limitNs = limit.toNanos();
        this.clock = clock;
    }

    /** Called by the worker in every duty cycle, idle or not, and between the parts of a long one. */
    public void progress() {
        progressNs = clock.nanoTime();
        isStarted = true;
    }

    /** Returns an agent that reports progress before each duty cycle of the given one. */
    public Agent watch(final Agent agent) {
        return new Agent() {
            @Override
            public void onStart() {
                progress();
                agent.onStart();
            }

            @Override
            public int doWork() throws Exception {
                progress();
                return agent.doWork();
            }

            @Override
            public void onClose() {
                agent.onClose();
            }

            @Override
            public String roleName() {
                return agent.roleName();
            }
        };
    }

    public boolean isStuck() {
        return isStarted && clock.nanoTime() - progressNs > limitNs;
    }

    /** Returns the given diagnosis, or DOWN with the reason if the worker is stuck. */
    public Diagnosis check(final Diagnosis reported) {
        if (!isStuck()) {
            return reported;
        }
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - progressNs);
        return new Diagnosis(
                HealthStatus.DOWN,
                "the worker " + worker + " has made no progress for " + seconds
                        + " s: take a thread dump and restart the process",
                true);
    }

    public void measure(final Metrics metrics) {
        metrics.gauge(
                "exchange_worker_stuck",
                "1 if a worker thread has stopped making progress",
                () -> isStuck() ? 1 : 0,
                "worker",
                worker);
    }
}
