package io.unidatum.exchange.drills.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures whether the load reaches its target rate before each fault, so that the verdict can report a shortfall. Not
 * thread safe.
 */
public final class FullLoad {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    /** The share of the target rate that counts as full load; the margin allows for sampling and scheduling jitter. */
    private static final int ENOUGH_PERCENT = 95;

    private final LoadSettings settings;
    private final Counts counts;
    private final List<Pace> paces = new ArrayList<>();

    /**
     * The rate measured over one second.
     *
     * @param heldBack whether requests were skipped because every client was at its in-flight limit.
     */
    record Pace(long requestsPerSecond, boolean heldBack) {}

    public FullLoad(final RacingLoad load) {
        this(load.settings(), load.counts());
    }

    FullLoad(final LoadSettings settings, final Counts counts) {
        this.settings = settings;
        this.counts = counts;
    }

    /** Waits for one second at full load, or until the timeout, and records the rate of the last second. */
    public void await(final Duration atMost) {
        final long startNs = System.nanoTime();
        Pace pace = nextSecond();
        while (!isFull(pace) && System.nanoTime() - startNs < atMost.toNanos()) {
            pace = nextSecond();
        }
        note(pace);
    }

    void note(final Pace pace) {
        paces.add(pace);
    }

    /** Returns the lowest recorded rate in requests per second, or 0 if none was recorded. */
    public long lowest() {
        return paces.stream().mapToLong(Pace::requestsPerSecond).min().orElse(0);
    }

    /** Describes the rate before the faults and the cause of any shortfall; empty if nothing was recorded. */
    public String describe() {
        if (paces.isEmpty()) {
            return "";
        }
        final List<Pace> slow = paces.stream().filter(pace -> !isFull(pace)).toList();
        if (slow.isEmpty()) {
            return "each fault struck under full load, " + lowest() + " requests/s at least";
        }
        final boolean heldBack = slow.stream().anyMatch(Pace::heldBack);
        return "THE LOAD FELL SHORT of " + settings.rate() + " requests/s before " + slow.size() + " of " + paces.size()
                + " faults, " + lowest() + " at worst: "
                + (heldBack
                        ? "the answers took too long for " + settings.clients() + " clients with " + settings.inFlight()
                                + " requests in flight each"
                        : "the load's own process was short of CPU time");
    }

    private boolean isFull(final Pace pace) {
        return pace.requestsPerSecond() * 100 >= (long) settings.rate() * ENOUGH_PERCENT;
    }

    private Pace nextSecond() {
        final long startNs = System.nanoTime();
        final long requests = counts.requests();
        final long heldBack = counts.heldBack();
        long leftNs = SECOND_NS;
        while (leftNs > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(leftNs);
            leftNs = SECOND_NS - (System.nanoTime() - startNs);
        }
        return new Pace(
                (counts.requests() - requests) * SECOND_NS / (System.nanoTime() - startNs),
                counts.heldBack() > heldBack);
    }
}
