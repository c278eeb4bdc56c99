package io.unidatum.exchange.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates random step histories. */
public final class Steps {
    /** The inclusive upper bound of a step's values. */
    static final int MAX = 500;

    /** The step kinds, each repeated according to its weight. */
    static final List<RandomStep.Kind> KINDS = new ArrayList<>();

    /** Weighted account indexes: five existing accounts and, rarely, an unknown one. */
    static final List<Integer> ACCOUNTS = repeated(12, 12, 12, 12, 12, 1);

    /** Instrument ids, each repeated according to its weight. The highest id is that of an unknown instrument. */
    static final List<Integer> INSTRUMENTS = repeated(0, 24, 6, 3, 1);

    static {
        for (final RandomStep.Kind kind : RandomStep.Kind.values()) {
            for (int i = 0; i < kind.weight; i++) {
                KINDS.add(kind);
            }
        }
    }

    private Steps() {}

    /** Generates a history from the given random source. */
    public static List<RandomStep> random(final Random random, final int length) {
        final List<RandomStep> steps = new ArrayList<>(length);
        for (int i = 0; i < length; i++) {
            steps.add(new RandomStep(
                    one(KINDS, random),
                    one(ACCOUNTS, random),
                    one(INSTRUMENTS, random),
                    random.nextBoolean(),
                    random.nextInt(MAX + 1),
                    random.nextInt(MAX + 1),
                    random.nextInt(MAX + 1),
                    random.nextInt(MAX + 1)));
        }
        return steps;
    }

    private static <T> T one(final List<T> values, final Random random) {
        return values.get(random.nextInt(values.size()));
    }

    private static List<Integer> repeated(final int... weights) {
        final List<Integer> values = new ArrayList<>();
        for (int value = 0; value < weights.length; value++) {
            for (int i = 0; i < weights[value]; i++) {
                values.add(value);
            }
        }
        return values;
    }
}
