package io.unidatum.exchange.testing.property;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Checks assertions against many generated inputs, within an ordinary JUnit test.
 *
 * <pre>{@code
 * Property.tries(1_000).check(inputs -> {
 *     final long a = inputs.draw("a", longs(0, Long.MAX_VALUE));
 *     final long b = inputs.draw("b", longs(0, Long.MAX_VALUE));
 *     assertThat(Money.add(a, b)).isEqualTo(Money.add(b, a));
 * });
 * }</pre>
 *
 * <p>The inputs depend only on {@link Seeds#seed()} and the name of the calling method. A failure reports the seed and
 * the simplest inputs that still fail. Shrinking runs the assertions again, so each try should build its own state.
 */
public final class Property {
    private static final int TRIES_PER_EDGE_COMBINATION = 5;
    private static final Duration MAX_SHRINKING_TIME = Duration.ofSeconds(30);

    private final int tries;
    private final long seed;
    private final String name;

    Property(final int tries, final long seed, final String name) {
        if (tries < 1) {
            throw new IllegalArgumentException("a property needs at least one try");
        }
        this.tries = tries;
        this.seed = seed;
        this.name = name;
    }

    /** Creates a property that is checked the given number of times. */
    public static Property tries(final int tries) {
        final StackWalker.StackFrame caller = StackWalker.getInstance()
                .walk(frames -> frames.skip(1).findFirst().orElseThrow());
        return new Property(tries, Seeds.seed(), caller.getMethodName());
    }

    /** Checks a property of a single input. */
    public <T> void check(final Generator<T> generator, final ThrowingConsumer<T> property) {
        check(inputs -> property.accept(inputs.draw("input", generator)));
    }

    /** Checks a property that draws its own inputs. */
    public void check(final ThrowingConsumer<Inputs> property) {
        // The name keeps properties that share a generator from all testing the same values.
        final Random random = new Random(31 * seed + name.hashCode());
        for (int number = 1; number <= tries; number++) {
            final Choices choices = Choices.random(random, number % TRIES_PER_EDGE_COMBINATION == 0);
            final Optional<Counterexample> found = Counterexample.attempt(property, choices);
            if (found.isPresent()) {
                throw failure(number, found.get(), new Shrinker(property, found.get(), MAX_SHRINKING_TIME).shrink());
            }
        }
    }

    private AssertionError failure(final int number, final Counterexample original, final Counterexample shrunk) {
        final String message = "Try %d of %d failed. Repeat it with SEED=%d. The shrunk inputs are:\n%s%s"
                .formatted(number, tries, seed, shrunk.inputs(), shrunk.error());
        final AssertionError failure = new AssertionError(message, shrunk.error());
        if (shrunk != original) {
            failure.addSuppressed(original.error());
        }
        return failure;
    }
}
