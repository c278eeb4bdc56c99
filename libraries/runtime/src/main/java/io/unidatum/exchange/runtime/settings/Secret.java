package io.unidatum.exchange.runtime.settings;

/** A secret value that {@link #toString} redacts. */
public record Secret(String value) {
    @Override
    public String toString() {
        return "(hidden)";
    }

    /** Hides the user, password and query of a URL, even of a malformed one. */
    public static String hideIn(final Object url) {
        return url.toString().replaceFirst("(?s)^(\\w+://)?.*@", "$1(hidden)@").replaceFirst("(?s)\\?.*", "?(hidden)");
    }
}
