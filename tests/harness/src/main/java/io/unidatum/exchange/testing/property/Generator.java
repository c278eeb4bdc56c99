package io.unidatum.exchange.testing.property;

import java.util.List;
import java.util.function.Function;

/**
 * Produces test values. {@link Generators} has the basic generators, and a lambda combines them:
 *
 * <pre>{@code
 * Generator<Order> orders = choices -> new Order(prices.next(choices), quantities.next(choices));
 * }</pre>
 *
 * @param <T> the type of the values.
 */
@FunctionalInterface
public interface Generator<T> {
    /** Produces a value, which must depend on nothing but the choices. */
    T next(Choices choices);

    /** Transforms each value. */
    default <R> Generator<R> map(final Function<T, R> function) {
        return choices -> function.apply(next(choices));
    }

    /** Produces lists whose sizes are spread evenly between inclusive limits, with extra weight on the limits. */
    default Generator<List<T>> list(final int minSize, final int maxSize) {
        final Range sizes = new Range(minSize, maxSize);
        return choices -> choices.list(this, sizes);
    }
}
