package io.unidatum.exchange.benchmarks.engine;

/** A SplitMix64 generator. It is reproducible across machines and repeats no value within its period of 2^64. */
final class RandomNumbers {
    private long state;

    RandomNumbers(final long seed) {
        state = seed * 0x9E37_79B9_7F4A_7C15L;
    }

    long nextLong() {
        state += 0x9E37_79B9_7F4A_7C15L;
        long z = state;
        z = (z ^ z >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        z = (z ^ z >>> 27) * 0x94D0_49BB_1331_11EBL;
        return z ^ z >>> 31;
    }

    /** Returns a value in [0, bound). */
    int next(final int bound) {
        return (int) ((nextLong() >>> 33) * bound >>> 31);
    }
}
