package io.unidatum.exchange.testing.property;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The basic generators. Limits are inclusive. Numbers cover all orders of magnitude, include the edge cases of their
 * range, and shrink towards zero. A selection shrinks towards its first alternative.
 */
public final class Generators {
    private Generators() {}

    public static Generator<Long> longs() {
        return longs(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public static Generator<Long> longs(final long min, final long max) {
        final Range range = new Range(min, max);
        return choices -> choices.biased(range);
    }

    public static Generator<Integer> integers(final int min, final int max) {
        return longs(min, max).map(Long::intValue);
    }

    /** Gives every value the same chance, with no preference for small values or edge cases. */
    public static Generator<Integer> uniformIntegers(final int min, final int max) {
        final Range range = new Range(min, max);
        return choices -> (int) choices.uniform(range);
    }

    public static Generator<Byte> bytes() {
        return longs(Byte.MIN_VALUE, Byte.MAX_VALUE).map(Long::byteValue);
    }

    public static Generator<byte[]> byteArrays(final int minLength, final int maxLength) {
        return bytes().list(minLength, maxLength).map(list -> {
            final byte[] array = new byte[list.size()];
            for (int i = 0; i < array.length; i++) {
                array[i] = list.get(i);
            }
            return array;
        });
    }

    public static Generator<Boolean> booleans() {
        return elementsOf(List.of(false, true));
    }

    /** Produces seeds for fixtures that draw their own data. They do not shrink: a smaller seed is no simpler. */
    public static Generator<Long> seeds() {
        return Choices::seed;
    }

    public static <T> Generator<T> elementsOf(final List<T> values) {
        return uniformIntegers(0, values.size() - 1).map(values::get);
    }

    public static <E extends Enum<E>> Generator<E> constantsOf(final Class<E> type) {
        return elementsOf(List.of(type.getEnumConstants()));
    }

    /** Selects each entry's key with a chance that is proportional to the entry's value. */
    public static <T> Generator<T> weighted(final List<Map.Entry<T, Integer>> weights) {
        return elementsOf(weights.stream()
                .flatMap(entry -> Collections.nCopies(entry.getValue(), entry.getKey()).stream())
                .toList());
    }

    /** Selects one of the generators for each value. */
    public static <T> Generator<T> oneOf(final List<Generator<T>> alternatives) {
        final Generator<Generator<T>> selection = elementsOf(alternatives);
        return choices -> selection.next(choices).next(choices);
    }
}
