package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.state.VersionGates;

/**
 * Fills in the settings that a command omits, which it marks with their null values. If the sender read and repeated
 * them instead, it would undo every change between its reading and its command.
 *
 * <p>Before encoding version 14, the null value is returned, and the handler rejects it as invalid.
 */
public record OmittedSettings(VersionGates gates) {
    public long orPresent(final long given, final long nullValue, final long present) {
        return given == nullValue && gates.keepsOmittedSettings() ? present : given;
    }

    public int orPresent(final int given, final int nullValue, final int present) {
        return given == nullValue && gates.keepsOmittedSettings() ? present : given;
    }

    public <T> T orPresent(final T given, final T nullValue, final T present) {
        return nullValue.equals(given) && gates.keepsOmittedSettings() ? present : given;
    }
}
