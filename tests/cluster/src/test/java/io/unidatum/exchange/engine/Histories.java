package io.unidatum.exchange.engine;

import static io.unidatum.exchange.testing.property.Generators.booleans;
import static io.unidatum.exchange.testing.property.Generators.elementsOf;
import static io.unidatum.exchange.testing.property.Generators.uniformIntegers;

import io.unidatum.exchange.testing.property.Generator;
import java.util.List;

/** Generators of random histories for property tests. They shrink towards fewer steps and smaller numbers. */
public final class Histories {
    private Histories() {}

    public static Generator<List<RandomStep>> upTo(final int length) {
        final Generator<RandomStep> steps = choices -> new RandomStep(
                elementsOf(Steps.KINDS).next(choices),
                elementsOf(Steps.ACCOUNTS).next(choices),
                elementsOf(Steps.INSTRUMENTS).next(choices),
                booleans().next(choices),
                numbers().next(choices),
                numbers().next(choices),
                numbers().next(choices),
                numbers().next(choices));
        return steps.list(0, length);
    }

    private static Generator<Integer> numbers() {
        return uniformIntegers(0, Steps.MAX);
    }
}
