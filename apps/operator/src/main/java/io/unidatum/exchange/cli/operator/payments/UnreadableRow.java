package io.unidatum.exchange.cli.operator.payments;

/** Says why one row cannot be credited. The other rows are not affected. */
final class UnreadableRow extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int MAX_QUOTED_LENGTH = 40;

    UnreadableRow(final String reason) {
        super(reason, null, false, false);
    }

    /** Quotes a cell for a message, shortened if it is long. */
    static String quote(final String cell) {
        return "\"" + shorten(cell) + "\"";
    }

    static String shorten(final String cell) {
        return shorten(cell, MAX_QUOTED_LENGTH);
    }

    /** Cuts a text after so many characters, but not within a surrogate pair. */
    static String shorten(final String text, final int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length) + "...";
    }
}
