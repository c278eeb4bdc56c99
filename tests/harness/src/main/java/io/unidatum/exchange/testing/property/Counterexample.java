package io.unidatum.exchange.testing.property;

import java.util.Optional;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.opentest4j.TestAbortedException;

/** Inputs for which a property does not hold, and the error that they cause. */
record Counterexample(Inputs inputs, Throwable error) {
    /** Runs a property once. The result is empty if the property holds. */
    static Optional<Counterexample> attempt(final ThrowingConsumer<Inputs> property, final Choices choices) {
        final Inputs inputs = new Inputs(choices);
        try {
            property.accept(inputs);
            return Optional.empty();
        } catch (final TestAbortedException ex) {
            throw ex;
        } catch (final Throwable error) {
            return Optional.of(new Counterexample(inputs, error));
        }
    }
}
