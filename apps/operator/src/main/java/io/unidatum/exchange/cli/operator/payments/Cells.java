package io.unidatum.exchange.cli.operator.payments;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells by its form what a cell may hold. */
final class Cells {
    private static final int MAX_LENGTH = 40;
    private static final String UNIT = "[\\p{L}\\p{Sc}]{1,4}";
    private static final Pattern NUMBER = Pattern.compile("[-+−–(' ]{0,2}(?:(?<before>" + UNIT + ") ?)?[-+−]?"
            + "(?<digits>[0-9](?:[0-9.,'’ ]*[0-9])?|[.,][0-9]+)(?: ?(?<after>" + UNIT + ")\\.?)?[-+)]?");

    /** Besides the known currencies, a ticker or a mark such as CR may follow an amount. */
    private static final Pattern OTHER_SUFFIX = Pattern.compile("\\p{Lu}{2,4}");

    private static final Pattern WORD = Pattern.compile("[^0-9]+|[0-9]");
    private static final Pattern WHOLE = Pattern.compile("'?[0-9 ]+");
    private static final Pattern CODE = Pattern.compile("0[0-9]");

    private Cells() {}

    /** Whether a cell is a number, which may have a sign and a currency. Dates and codes such as 007 are not. */
    static boolean isNumber(final String cell) {
        return parts(cell) != null;
    }

    static boolean isNonZero(final String cell) {
        return isNumber(cell) && cell.chars().anyMatch(digit -> digit >= '1' && digit <= '9');
    }

    /** Whether a number is written as money is, rather than as a code or a counter. */
    static boolean isMoney(final String cell) {
        return !WHOLE.matcher(cell).matches() && isNumber(cell);
    }

    /** Returns the unit that is written with a number, or an empty text. */
    static String unit(final String cell) {
        final Matcher number = parts(cell);
        if (number == null) {
            return "";
        }
        return number.group("before") == null ? Objects.toString(number.group("after"), "") : number.group("before");
    }

    /** Whether a cell could be a mark or a status: a short text without digits, or one digit. */
    static boolean isWord(final String cell) {
        return cell.length() <= MAX_LENGTH && WORD.matcher(cell).matches();
    }

    private static Matcher parts(final String cell) {
        final Matcher number = NUMBER.matcher(cell);
        if (cell.length() > MAX_LENGTH || !number.matches()) {
            return null;
        }
        final String before = number.group("before");
        final String digits = number.group("digits");
        final String after = number.group("after");
        final boolean isNumber = (before == null || Currencies.isKnown(before))
                && (after == null
                        || Currencies.isKnown(after)
                        || OTHER_SUFFIX.matcher(after).matches())
                && !CODE.matcher(digits).lookingAt()
                && (DecimalMark.POINT.accepts(digits) || DecimalMark.COMMA.accepts(digits))
                && !DateReader.isDate(cell);
        return isNumber ? number : null;
    }
}
