package io.unidatum.exchange.cli.settings;

import java.util.function.Predicate;

/** A command that runs a process of the exchange. Its settings can be checked without starting it. */
public interface ProcessCommand {
    /**
     * Computes the defaults that depend on other settings, and checks for conflicts. It starts nothing.
     *
     * @param isGiven tests whether a setting was set explicitly.
     * @throws IllegalArgumentException if settings conflict; the message uses their documented names.
     */
    default void checkSettings(final Predicate<String> isGiven) {}
}
