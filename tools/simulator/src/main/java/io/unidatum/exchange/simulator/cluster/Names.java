package io.unidatum.exchange.simulator.cluster;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts between enum constants and their names in the drill's settings, such as {@code MAY_FOLLOW} and
 * {@code may-follow}.
 */
final class Names {
    private Names() {}

    static String of(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String list(final Enum<?>[] constants) {
        return Stream.of(constants).map(Names::of).collect(Collectors.joining(", "));
    }

    static <E extends Enum<E>> E parse(final String setting, final E[] constants, final String name) {
        return Stream.of(constants)
                .filter(constant -> of(constant).equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(setting + ": '" + name + "' is not one of " + list(constants)));
    }
}
