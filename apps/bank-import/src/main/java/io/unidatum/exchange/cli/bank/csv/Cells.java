package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Currencies;
import io.unidatum.exchange.cli.bank.statement.Texts;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells by its form what a cell may hold. */
final class Cells {
    /** Banks write these for an empty cell. */
    private static final Set<String> BLANKS = Set.of("", "-", "n/a", "na", "null", "none");

    private static final int MAX_LENGTH = 40;
    private static final String UNIT = "[\\p{L}\\p{Sc}]{1,4}";
    private static final Pattern NUMBER = Pattern.compile("[-+−–(' ]{0,2}(?:(?<before>" + UNIT + ") ?)?[-+−]?"
            + "(?:[0-9](?:[0-9.,'’ ]*[0-9])?|[.,][0-9]+)(?: ?(?<after>" + UNIT + ")\\.?)?[-+)]?");

    /** A spreadsheet may have grouped the digits, or added decimals. */
    private static final Pattern ACCOUNT =
            Pattern.compile("[#']?([0-9]{1,18}|[1-9][0-9]{0,2}(?:[,. '’][0-9]{3}){1,5})(?:[.,]0{1,2})?");

    private static final Pattern SCIENTIFIC = Pattern.compile("-?[0-9](?:[.,][0-9]{1,20})?[eE][-+][0-9]{1,2}");

    private Cells() {}

    static boolean isBlank(final String cell) {
        return BLANKS.contains(cell.toLowerCase(Locale.ROOT));
    }

    /** Whether a cell is a number, which may have a sign and a currency. */
    static boolean isNumber(final String cell) {
        final Matcher number = NUMBER.matcher(cell);
        return cell.length() <= MAX_LENGTH
                && number.matches()
                && (number.group("before") == null || Currencies.isKnown(number.group("before")));
    }

    /** Returns the unit that is written with a number, or an empty text. */
    static String unit(final String cell) {
        final Matcher number = NUMBER.matcher(cell);
        if (cell.length() > MAX_LENGTH || !number.matches()) {
            return "";
        }
        return number.group("before") == null ? Objects.toString(number.group("after"), "") : number.group("before");
    }

    /** Returns the account number in a cell, or 0. */
    static long account(final String cell) {
        final Matcher account = ACCOUNT.matcher(Texts.plain(cell));
        return account.matches() ? Long.parseLong(account.group(1).replaceAll("[^0-9]", "")) : 0;
    }

    /** Whether a cell has the form in which spreadsheets save a number after dropping digits of it. */
    static boolean isInScientificNotation(final String cell) {
        return SCIENTIFIC.matcher(cell).matches();
    }
}
