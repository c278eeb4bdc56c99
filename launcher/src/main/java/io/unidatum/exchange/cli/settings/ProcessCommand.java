package io.unidatum.exchange.cli.settings;

import java.util.function.Predicate;

/** A command that runs a process of the exchange. Its settings can be checked without starting it. */
public interface ProcessCommand {
    /**
     * Lets defaults follow the settings that they depend on, and checks the rules between settings. Starts nothing.
     *
     * @param isGiven whether a setting was given, rather than left at its default.
     * @throws IllegalArgumentException with the documented names of the settings that conflict.
     */
    default void checkSettings(final Predicate<String> isGiven) {}
}
