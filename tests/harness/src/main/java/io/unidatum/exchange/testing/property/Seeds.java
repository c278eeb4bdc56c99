package io.unidatum.exchange.testing.property;

import java.util.Random;

/**
 * Supplies the seed of all random test data. It is fixed, so that a commit always has the same result. The environment
 * variable {@code SEED} selects other data: set it to a number, or to {@code random}.
 */
public final class Seeds {
    private static final long DEFAULT_SEED = 1;

    private static Long seed;

    private Seeds() {}

    /** Returns the seed of this process. */
    public static synchronized long seed() {
        if (seed == null) {
            seed = parse(System.getenv("SEED"));
            if (seed != DEFAULT_SEED) {
                System.out.println("Random test data comes from SEED=" + seed);
            }
        }
        return seed;
    }

    /** Returns a new source of random numbers. Every call yields the same sequence, so do not use it for unique ids. */
    public static Random random() {
        return new Random(seed());
    }

    static long parse(final String setting) {
        if (setting == null || setting.isBlank()) {
            return DEFAULT_SEED;
        }
        if (setting.equals("random")) {
            return new Random().nextInt(Integer.MAX_VALUE);
        }
        try {
            return Long.parseLong(setting);
        } catch (final NumberFormatException ex) {
            throw new IllegalArgumentException("SEED=" + setting + " must be a whole number or 'random'", ex);
        }
    }
}
