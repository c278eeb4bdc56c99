package io.unidatum.exchange.gateway.api;

/** Whole numbers as clients write them. */
public final class Digits {
    private Digits() {}

    /** Reads 1 to so many ASCII digits; -1 for null, for anything else, and for what does not fit. */
    public static long parse(final String text, final int maxDigits) {
        try {
            return areOnly(text, maxDigits) ? Long.parseLong(text) : -1;
        } catch (final NumberFormatException ex) {
            return -1;
        }
    }

    /** Whether a text, which may be null, is 1 to so many ASCII digits. */
    public static boolean areOnly(final String text, final int maxDigits) {
        if (text == null || text.isEmpty() || text.length() > maxDigits) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }
}
