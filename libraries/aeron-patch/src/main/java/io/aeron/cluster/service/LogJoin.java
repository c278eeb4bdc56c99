package io.aeron.cluster.service;

import io.aeron.Image;
import io.aeron.Subscription;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Bounds the time for which a service waits for a log that it was told to join. If the leader was replaced at once, its
 * log never arrives, and the consensus module would wait for the service indefinitely.
 */
public final class LogJoin {
    /** The relevant id in the acknowledgement of a service that has given up. The election then starts again. */
    public static final long FAILED = -2;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    /** A longer step means that the process was paused, in which time the log could not have arrived. */
    private static final long MAX_STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private LogJoin() {}

    /** Returns the image of the log, or null after the timeout. */
    static Image awaitImage(
            final Subscription subscription, final int sessionId, final NanoClock clock, final Runnable idle) {
        long waitedNs = 0;
        Image image;
        while ((image = subscription.imageBySessionId(sessionId)) == null && waitedNs < TIMEOUT_NS) {
            final long startNs = clock.nanoTime();
            idle.run();
            waitedNs += Math.min(clock.nanoTime() - startNs, MAX_STEP_NS);
        }
        return image;
    }
}
