package io.unidatum.exchange.gateway.core.share;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import org.agrona.concurrent.NanoClock;

/** Creates the token buckets of rate limits. Stateless. */
public final class TokenBuckets {
    private TokenBuckets() {}

    /** Returns a full bucket of {@code burst} tokens, which refills continuously. */
    public static Bucket of(final int perSecond, final int burst, final NanoClock clock) {
        return Bucket.builder()
                .withCustomTimePrecision(new ClockMeter(clock))
                .addLimit(limit -> limit.capacity(burst).refillGreedy(perSecond, Duration.ofSeconds(1)))
                .build();
    }

    private record ClockMeter(NanoClock clock) implements TimeMeter {
        @Override
        public long currentTimeNanos() {
            return clock.nanoTime();
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    }
}
