package io.unidatum.exchange.testing.property;

import java.util.Random;
import java.util.stream.LongStream;

/** An inclusive range of integers, and the distributions by which they are drawn. */
record Range(long min, long max) {
    static final Range ALL = new Range(Long.MIN_VALUE, Long.MAX_VALUE);

    /** Ranges that span no more than this many bits are drawn uniformly. */
    private static final int MIN_BITS = 4;

    Range {
        if (min > max) {
            throw new IllegalArgumentException("the range from " + min + " to " + max + " is empty");
        }
    }

    /** Returns the value that is closest to zero. Shrinking moves towards it. */
    long simplest() {
        return clamp(0);
    }

    long clamp(final long value) {
        return Math.max(min, Math.min(max, value));
    }

    long uniform(final Random random) {
        // The count is unsigned, and wraps to zero for the range of all longs.
        final long count = max - min + 1;
        final long bits = random.nextLong();
        return count == 0 ? bits : min + Long.remainderUnsigned(bits, count);
    }

    /** Gives every order of magnitude the same chance. A uniform draw from a wide range is almost never small. */
    long anyMagnitude(final Random random) {
        final int rangeBits = Long.SIZE - Long.numberOfLeadingZeros(max - min);
        if (rangeBits <= MIN_BITS) {
            return uniform(random);
        }
        final int bits = MIN_BITS + random.nextInt(rangeBits - MIN_BITS + 1);
        final long reach = -1L >>> (Long.SIZE - bits);
        final long centre = simplest();
        final long low = Long.compareUnsigned(centre - min, reach) > 0 ? centre - reach : min;
        final long high = Long.compareUnsigned(max - centre, reach) > 0 ? centre + reach : max;
        return new Range(low, high).uniform(random);
    }

    /** Draws a limit, the neighbour of a limit, or a value from -2 to 2. */
    long edgeCase(final Random random) {
        final long[] edges = LongStream.of(min, min + 1, -2, -1, 0, 1, 2, max - 1, max)
                .map(this::clamp)
                .distinct()
                .toArray();
        return edges[random.nextInt(edges.length)];
    }
}
