package io.unidatum.exchange.node.years;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Spells constants as the drill's settings do: {@code MAY_FOLLOW} is {@code may-follow}. */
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
