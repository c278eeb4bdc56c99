package io.unidatum.exchange.cli.run;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * The deadline after which {@code run} abandons start-up. A large exchange may replay its log for longer than any fixed
 * timeout, so the timeout is reset whenever start-up makes progress. Thread safe.
 */
final class StartDeadline {
    private static final long SAMPLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final long timeoutNs;
    private final LongSupplier replayedSequence;
    private final NanoClock clock;
    private long highestSequence;
    private long sampledNs;
    private long progressNs;

    /** The supplier returns the highest sequence of the nodes that are replaying their logs, or 0 if none is. */
    StartDeadline(final Duration timeout, final LongSupplier replayedSequence, final NanoClock clock) {
        this.timeoutNs = timeout.toNanos();
        this.replayedSequence = replayedSequence;
        this.clock = clock;
        progressNs = clock.nanoTime();
        sampledNs = progressNs;
    }

    synchronized void onProgress() {
        progressNs = clock.nanoTime();
    }

    synchronized boolean hasPassed() {
        if (clock.nanoTime() - sampledNs >= SAMPLE_INTERVAL_NS) {
            final long sequence = replayedSequence.getAsLong();
            sampledNs = clock.nanoTime();
            // Only a new maximum counts, because a node that keeps crashing replays the same entries each time.
            if (sequence > highestSequence) {
                highestSequence = sequence;
                onProgress();
            }
        }
        return clock.nanoTime() - progressNs > timeoutNs;
    }
}
