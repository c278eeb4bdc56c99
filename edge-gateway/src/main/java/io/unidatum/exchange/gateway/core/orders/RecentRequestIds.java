package io.unidatum.exchange.gateway.core.orders;

import java.time.Duration;
import org.agrona.concurrent.NanoClock;

/**
 * Tells whether this gateway may have sent a request id recently, in up to 8 MiB. It never misses an id. It takes a
 * new id for a known one about once in a hundred at 20,000 ids a second, and more often at higher rates. Thread safe.
 *
 * <p>Time is divided into periods of the window's length. The present period and the previous one each have a Bloom
 * filter, in which an id sets four bits of one word. A word also names its period, so nothing needs clearing.
 */
final class RecentRequestIds {
    private static final int WORDS_PER_PERIOD = 1 << 19;
    private static final int BITS_PER_ID = 4;
    private static final int FILTER_BITS = 56;
    private static final long FILTER_MASK = (1L << FILTER_BITS) - 1;

    /** The words of even and odd periods alternate, so that an id's two words share a cache line. */
    private final SparseWords words = new SparseWords(2 * WORDS_PER_PERIOD);

    private final NanoClock clock;
    private final long startNs;
    private final long windowNs;

    RecentRequestIds(final Duration window, final NanoClock clock) {
        this.clock = clock;
        this.startNs = clock.nanoTime();
        this.windowNs = window.toNanos();
    }

    /** Records a use of an id, which is a hash or random, and returns whether it may have had one in the window. */
    synchronized boolean use(final GatewayRequestId id) {
        final long period = (clock.nanoTime() - startNs) / windowNs;
        final int present = 2 * ((int) id.low() & WORDS_PER_PERIOD - 1) + (int) (period & 1);
        final long bits = bitsOf(id);
        final long before = words.get(present);
        words.set(present, merge(before, period << FILTER_BITS | bits));
        return contains(before, period, bits) || contains(words.get(present ^ 1), period - 1, bits);
    }

    private static long bitsOf(final GatewayRequestId id) {
        long bits = 0;
        for (int i = 0; i < BITS_PER_ID; i++) {
            bits |= 1L << (id.high() >>> i * Short.SIZE & 0xffff) % FILTER_BITS;
        }
        return bits;
    }

    private static long merge(final long word, final long added) {
        return (word & ~FILTER_MASK) == (added & ~FILTER_MASK) ? word | added : added;
    }

    private static boolean contains(final long word, final long period, final long bits) {
        return (word & (~FILTER_MASK | bits)) == (period << FILTER_BITS | bits);
    }
}
