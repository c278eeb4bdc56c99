package io.unidatum.exchange.client;

import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;

/**
 * Holds new commands back while earlier ones are in flight, and then releases them together. The group shares its
 * datagrams, disk flushes and wake-ups in every process on its path. Numbered commands also share one
 * CommandGroup.
 *
 * <p>After a large group, the pacer also lingers briefly for its senders' next commands. Otherwise the first of them
 * would leave at once, and the groups would fall apart.
 *
 * <p>Confined to the client's thread, except for {@link #shouldWake}.
 */
final class SendPacer {
    /** A group of this size is sent at once, so that the round-trip time does not limit throughput. */
    static final int FULL_GROUP = 512;

    /** The smallest group that leaves before the commands in flight are answered. */
    static final int HALF_GROUP = FULL_GROUP / 2;

    /**
     * A group leaves once it is as large as the commands in flight divided by this number. Several groups are then at
     * different stages, so that the network, the flush and the execution do not wait for each other.
     */
    private static final int GROUPS_IN_FLIGHT = 4;

    /** Limits the wait for responses, which may be lost or far away. */
    static final long MAX_HOLD_NS = TimeUnit.MILLISECONDS.toNanos(25);

    static final long MAX_LINGER_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The number of separate submissions from which a group is large. A client's batch is one submission. */
    static final int LARGE_GROUP = 8;

    /** The linger time in round trips, so that it is short on a machine that is not short of CPU time. */
    private static final int LINGER_ROUND_TRIPS = 2;

    /** The share of the recently pending commands that ends the linger, which does not wait for stragglers. */
    private static final int EXPECTED_PERCENT = 90;

    /** One command in flight holds nothing back, so that a lone order does not wait behind a periodic query. */
    private static final int MIN_IN_FLIGHT = 2;

    private final boolean isEnabled;
    private long releasedNs;
    private long deadlineNs;
    private boolean isLargeGroupInFlight;
    private boolean isLingering;
    private int peakPending;

    /** The number of pending commands at which the current hold ends; 0 if there is no hold. */
    private volatile int releaseCount;

    SendPacer(final boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    /**
     * Returns the time for which the waiting commands are still held, or 0 to send them. Call in every duty cycle.
     *
     * @param inFlight the number of commands that were released and have not completed.
     * @param pending the number of commands that are in flight or waiting.
     */
    long holdNs(final int inFlight, final int pending, final long nowNs) {
        if (!isEnabled) {
            return 0;
        }
        if (!isLingering) {
            peakPending = Math.max(peakPending, pending);
        }
        if (isLargeGroupInFlight && inFlight < MIN_IN_FLIGHT) {
            isLargeGroupInFlight = false;
            isLingering = true;
            deadlineNs = nowNs + Math.min(MAX_LINGER_NS, LINGER_ROUND_TRIPS * (nowNs - releasedNs));
        }
        final int count = nowNs - deadlineNs < 0 ? awaitedCount(inFlight) : 0;
        if (count != releaseCount) {
            releaseCount = count;
        }
        return pending < count ? deadlineNs - nowNs : 0;
    }

    void onReleased(final int submissions, final long nowNs) {
        releasedNs = nowNs;
        deadlineNs = nowNs + MAX_HOLD_NS;
        isLargeGroupInFlight = submissions >= LARGE_GROUP;
        isLingering = false;
        peakPending = 0;
    }

    /** Whether a thread that has just submitted a command must wake the client's thread. */
    boolean shouldWake(final int pending) {
        // The command must be visible before the hold is read. The client ends a hold before it looks for commands.
        VarHandle.fullFence();
        return pending >= releaseCount;
    }

    private int awaitedCount(final int inFlight) {
        if (inFlight >= MIN_IN_FLIGHT) {
            return inFlight + Math.max(HALF_GROUP, Math.min(FULL_GROUP, inFlight / GROUPS_IN_FLIGHT));
        }
        return isLingering ? Math.min(FULL_GROUP, peakPending * EXPECTED_PERCENT / 100) : 0;
    }
}
