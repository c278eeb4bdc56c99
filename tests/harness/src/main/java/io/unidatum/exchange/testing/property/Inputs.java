package io.unidatum.exchange.testing.property;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Supplies the inputs of one try, and keeps them for the report of a failure. */
public final class Inputs {
    private static final int MAX_INLINE_LENGTH = 100;

    private final List<Input> drawn = new ArrayList<>();
    private final Choices choices;

    private record Input(String name, Object value) {}

    Inputs(final Choices choices) {
        this.choices = choices;
    }

    /** Draws a value, which a failure reports under the given name. */
    public <T> T draw(final String name, final Generator<T> generator) {
        final T value = generator.next(choices);
        drawn.add(new Input(name, value));
        return value;
    }

    Choices choices() {
        return choices;
    }

    @Override
    public String toString() {
        return drawn.stream()
                .map(input -> "  " + input.name() + " = " + format(input.value()) + "\n")
                .collect(Collectors.joining());
    }

    private static String format(final Object value) {
        if (value instanceof byte[] bytes) {
            return Arrays.toString(bytes);
        }
        final String inline = String.valueOf(value);
        if (value instanceof List<?> list && inline.length() > MAX_INLINE_LENGTH) {
            return list.stream().map(Inputs::format).collect(Collectors.joining(",\n    ", "[\n    ", "]"));
        }
        return inline;
    }
}
