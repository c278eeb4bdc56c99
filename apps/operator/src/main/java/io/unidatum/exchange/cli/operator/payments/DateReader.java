package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the dates of one file, and ignores a time after them. A date helps to identify a payment, so it must be the
 * same day however a spreadsheet has rewritten it.
 */
final class DateReader {
    private static final String TIME = "(?:[T, ]+(?:at )?[0-9]{1,2}[:.][0-9]{2}.*)?";
    private static final String YEAR = "(?<year>[0-9]{4}|[0-9]{2})";
    private static final String DAY = "(?<day>[0-9]{1,2})(?:st|nd|rd|th)?";
    private static final String NAME = "(?<month>\\p{L}{3,10})";
    private static final String GAP = "[-/., ]{1,2}";
    private static final String WEEKDAY = "(?:\\p{L}{2,10},? )??";

    private static final List<Pattern> UNAMBIGUOUS = List.of(
            Pattern.compile("(?<year>[0-9]{4})[-/.](?<month>[0-9]{1,2})[-/.]" + DAY + "\\.?" + TIME),
            Pattern.compile("(?<year>20[0-9]{2})(?<month>[0-9]{2})(?<day>[0-9]{2})" + TIME),
            Pattern.compile(DAY + "\\. ?(?<month>[0-9]{1,2})\\. ?" + YEAR + TIME),
            Pattern.compile(WEEKDAY + DAY + GAP + NAME + GAP + YEAR + TIME),
            Pattern.compile(WEEKDAY + NAME + GAP + DAY + GAP + YEAR + TIME));

    private static final Pattern EITHER_ORDER = Pattern.compile("([0-9]{1,2})[-/]([0-9]{1,2})[-/]" + YEAR + TIME);

    /** A spreadsheet's count of days, which appears when a cell loses its format. */
    private static final Pattern SERIAL = Pattern.compile("([4-6][0-9]{4})(?:[.,][0-9]+)?");

    private static final LocalDate SERIAL_EPOCH = LocalDate.of(1899, 12, 30);
    private static final String SHORTEST = "1.1.27";
    private static final int CENTURY = 2000;
    private static final int MONTHS = 12;
    private static final Map<String, Integer> MONTH_NAMES = monthNames();

    private final Set<DateOrder> orders = EnumSet.noneOf(DateOrder.class);

    /**
     * Creates the reader.
     *
     * @param order the operator's choice, or null to learn it from the dates.
     * @param cells all of the file's dates.
     */
    DateReader(final DateOrder order, final List<String> cells) {
        if (order != null) {
            orders.add(order);
            return;
        }
        for (final String cell : cells) {
            final Matcher date = EITHER_ORDER.matcher(cell);
            if (date.matches() && Integer.parseInt(date.group(1)) > MONTHS) {
                orders.add(DateOrder.DAY);
            }
            if (date.matches() && Integer.parseInt(date.group(2)) > MONTHS) {
                orders.add(DateOrder.MONTH);
            }
        }
    }

    /** Whether a cell has the form of a date, in either order of day and month. */
    static boolean isDate(final String cell) {
        if (cell.length() < SHORTEST.length()) {
            return false;
        }
        if (EITHER_ORDER.matcher(cell).matches()) {
            return true;
        }
        for (final Pattern form : UNAMBIGUOUS) {
            final Matcher date = form.matcher(cell);
            if (date.matches()) {
                try {
                    of(cell, date.group("year"), date.group("month"), date.group("day"));
                    return true;
                } catch (final UnreadableRow ex) {
                    return false;
                }
            }
        }
        return false;
    }

    /** Whether a cell may be a spreadsheet's count of days. */
    static boolean isSerial(final String cell) {
        return SERIAL.matcher(cell).matches();
    }

    /**
     * Reads a date.
     *
     * @throws UserError if it has two readings.
     */
    LocalDate read(final String cell, final long line) throws UnreadableRow {
        for (final Pattern form : UNAMBIGUOUS) {
            final Matcher date = form.matcher(cell);
            if (date.matches()) {
                return of(cell, date.group("year"), date.group("month"), date.group("day"));
            }
        }
        final Matcher serial = SERIAL.matcher(cell);
        if (serial.matches()) {
            return SERIAL_EPOCH.plusDays(Integer.parseInt(serial.group(1)));
        }
        final Matcher date = EITHER_ORDER.matcher(cell);
        if (!date.matches()) {
            throw notADate(cell);
        }
        if (orders.size() != 1 && Integer.parseInt(date.group(1)) != Integer.parseInt(date.group(2))) {
            throw new UserError("line " + line + ": the file does not show whether the day or the month comes first in "
                    + UnreadableRow.quote(cell) + ": choose with --date-order");
        }
        return orders.contains(DateOrder.MONTH)
                ? of(cell, date.group("year"), date.group(1), date.group(2))
                : of(cell, date.group("year"), date.group(2), date.group(1));
    }

    private static LocalDate of(final String cell, final String year, final String month, final String day)
            throws UnreadableRow {
        try {
            return LocalDate.of(
                    Integer.parseInt(year) + (year.length() == 2 ? CENTURY : 0),
                    Character.isDigit(month.charAt(0))
                            ? Integer.parseInt(month)
                            : MONTH_NAMES.getOrDefault(Column.key(month), 0),
                    Integer.parseInt(day));
        } catch (final DateTimeException ex) {
            throw notADate(cell);
        }
    }

    private static UnreadableRow notADate(final String cell) {
        return new UnreadableRow(
                cell.isEmpty() ? "it has no date" : UnreadableRow.quote(cell) + " is not a date such as 2027-01-31");
    }

    private static Map<String, Integer> monthNames() {
        final Map<String, Integer> names = new HashMap<>(Map.of("sept", Month.SEPTEMBER.getValue()));
        for (final Locale locale : List.of(Locale.ENGLISH, Locale.GERMAN, Locale.FRENCH)) {
            for (final Month month : Month.values()) {
                names.put(Column.key(month.getDisplayName(TextStyle.FULL, locale)), month.getValue());
                names.put(Column.key(month.getDisplayName(TextStyle.SHORT, locale)), month.getValue());
            }
        }
        return Map.copyOf(names);
    }
}
