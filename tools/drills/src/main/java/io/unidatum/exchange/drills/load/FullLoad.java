package io.unidatum.exchange.drills.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Whether a load is as fast as it was asked to be while nothing is wrong with the exchange: a fault is to strike under
 * full load, and a verdict has to say if it did not. Used by one thread.
 */
public final class FullLoad {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    /** Of what is asked for: a second's edges and a stutter of the processor are no shortfall. */
    private static final int ENOUGH_PERCENT = 95;

    private final LoadSettings settings;
    private final Counts counts;
    private final List<Pace> paces = new ArrayList<>();

    /**
     * What was sent in a while.
     *
     * @param heldBack whether some were due and not sent, since each client had as many under way as it may.
     */
    record Pace(long requestsPerSecond, boolean heldBack) {}

    public FullLoad(final RacingLoad load) {
        this(load.settings(), load.counts());
    }

    FullLoad(final LoadSettings settings, final Counts counts) {
        this.settings = settings;
        this.counts = counts;
    }

    /**
     * Waits for a second at full load, and notes how fast the last one was. Returns also if there is none: then the
     * machine does not carry it.
     */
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

    /** The rate in the slowest of the seconds that were noted, in requests a second; 0 if none was noted. */
    public long lowest() {
        return paces.stream().mapToLong(Pace::requestsPerSecond).min().orElse(0);
    }

    /**
     * One line for people: how fast the load was before the faults and, if too slow, why; empty if nothing was noted.
     */
    public String inWords() {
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
                        : "the load's own process had too little of the processor");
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
