package io.unidatum.exchange.runtime;

import java.util.regex.Pattern;

/** Puts an apostrophe before a CSV cell that a spreadsheet would not keep as text. Null stays null. Stateless. */
public final class SpreadsheetText {
    private static final String FORMULA_PREFIXES = "=+-@\t\r\n";

    /** Matches cells such as {@code 007}, {@code 1E5}, {@code 1/2} and {@code 2026-01}. */
    private static final Pattern NUMBER_OR_DATE = Pattern.compile(" *\\.?\\d[\\d .,:/%-]*([eE][-+]?\\d+)?");

    private SpreadsheetText() {}

    /** Guards text that would be evaluated as a formula. */
    public static String neverFormula(final String text) {
        final boolean isFormula = text != null && !text.isEmpty() && FORMULA_PREFIXES.indexOf(text.charAt(0)) >= 0;
        return isFormula ? "'" + text : text;
    }

    /** Also guards a name that would be converted to a number or a date. */
    public static String name(final String name) {
        return name != null && NUMBER_OR_DATE.matcher(name).matches() ? "'" + name : neverFormula(name);
    }
}
