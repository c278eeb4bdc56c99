package io.unidatum.exchange.gateway.api;

/** Parses non-negative integers in client input. */
public final class Digits {
    private Digits() {}

    /** Parses 1 to {@code maxDigits} ASCII digits. Returns -1 for null, invalid input or overflow. */
    public static long parse(final String text, final int maxDigits) {
        try {
            return areOnly(text, maxDigits) ? Long.parseLong(text) : -1;
        } catch (final NumberFormatException ex) {
            return -1;
        }
    }

    /** Whether the text consists of 1 to {@code maxDigits} ASCII digits; false for null. */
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
