package io.unidatum.exchange.node.threads;

import java.util.concurrent.TimeUnit;

/**
 * Tells sleeping threads whether the Raft log has grown, so that they are woken only when they have work. The driver's
 * thread updates it; any thread may read it.
 */
final class LogTraffic {
    /** A little more than an entry usually takes from its arrival to its execution. */
    private static final long IN_FLIGHT_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private volatile long appends;
    private volatile long appendedNs = System.nanoTime() - IN_FLIGHT_NS;
    private long publishedPosition;

    /** Records that entries are ready to be recorded. */
    void onAppend() {
        appendedNs = System.nanoTime();
        appends++;
    }

    /** Records how far this member has written the log as leader. */
    void onPublished(final long position) {
        if (position != publishedPosition) {
            publishedPosition = position;
            onAppend();
        }
    }

    /** Returns a number that changes whenever the log grows. */
    long appends() {
        return appends;
    }

    /** Whether an entry has arrived so recently that the service is probably about to execute it. */
    boolean isInFlight() {
        return System.nanoTime() - appendedNs < IN_FLIGHT_NS;
    }
}
