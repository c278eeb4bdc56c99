package io.unidatum.exchange.runtime.settings;

/** A secret value: it never prints itself. */
public record Secret(String value) {
    @Override
    public String toString() {
        return "(hidden)";
    }
}
