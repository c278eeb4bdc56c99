package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.bank.statement.Corrections.DateOrder;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads dates, and ignores a time after them. A date helps to identify a payment, so it must be the
 * same day however a spreadsheet has rewritten it.
 */
final class DateReader {
    private static final String TIME = "(?:[T, ]+(?:at )?[0-9]{1,2}[:.][0-9]{2}.*)?";
    private static final String YEAR = "(?<year>(?:19|20)?[0-9]{2})";
    private static final String DAY = "(?<day>[0-9]{1,2})(?:st|nd|rd|th)?";
    private static final String NAME = "(?<month>\\p{L}{3,10})";
    private static final String GAP = "[-/., ]{1,2}";
    private static final String WEEKDAY = "(?:\\p{L}{2,10},? )??";

    private static final List<Pattern> UNAMBIGUOUS = List.of(
            Pattern.compile("(?<year>(?:19|20)[0-9]{2})[-/.](?<month>[0-9]{1,2})[-/.]" + DAY + "\\.?" + TIME),
            Pattern.compile("(?<year>20[0-9]{2})(?<month>[0-9]{2})(?<day>[0-9]{2})" + TIME),
            Pattern.compile(DAY + "\\. ?(?<month>[0-9]{1,2})\\. ?" + YEAR + TIME),
            Pattern.compile(WEEKDAY + DAY + GAP + NAME + GAP + YEAR + TIME),
            Pattern.compile(WEEKDAY + NAME + GAP + DAY + GAP + YEAR + TIME));

    private static final Pattern EITHER_ORDER = Pattern.compile("([0-9]{1,2})[-/]([0-9]{1,2})[-/]" + YEAR + TIME);

    /** A spreadsheet's count of days, which appears when a cell loses its format. */
    private static final Pattern SERIAL = Pattern.compile("([4-6][0-9]{4})(?:[.,][0-9]+)?");

    private static final LocalDate SERIAL_EPOCH = LocalDate.of(1899, 12, 30);
    private static final int CENTURY = 2000;
    private static final Map<String, Integer> MONTH_NAMES = monthNames();

    private DateReader() {}

    /** Whether a cell is a date in either order of day and month. A number may be anything, so it does not count. */
    static boolean isDate(final String cell) {
        return !SERIAL.matcher(cell).matches()
                && (date(cell, DateOrder.DAY) != null || date(cell, DateOrder.MONTH) != null);
    }

    /** Returns a cell's date, or null if it has none. Without an order, the date must have only one reading. */
    static LocalDate date(final String cell, final DateOrder order) {
        final String text = Texts.plain(cell);
        for (final Pattern form : UNAMBIGUOUS) {
            final Matcher date = form.matcher(text);
            if (date.matches()) {
                return of(date.group("year"), date.group("month"), date.group("day"));
            }
        }
        final Matcher serial = SERIAL.matcher(text);
        if (serial.matches()) {
            return SERIAL_EPOCH.plusDays(Integer.parseInt(serial.group(1)));
        }
        final Matcher date = EITHER_ORDER.matcher(text);
        if (!date.matches()) {
            return null;
        }
        final List<LocalDate> dates = Stream.of(
                        order == DateOrder.MONTH ? null : of(date.group("year"), date.group(2), date.group(1)),
                        order == DateOrder.DAY ? null : of(date.group("year"), date.group(1), date.group(2)))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return dates.size() == 1 ? dates.get(0) : null;
    }

    private static LocalDate of(final String year, final String month, final String day) {
        try {
            return LocalDate.of(
                    Integer.parseInt(year) + (year.length() == 2 ? CENTURY : 0),
                    Character.isDigit(month.charAt(0))
                            ? Integer.parseInt(month)
                            : MONTH_NAMES.getOrDefault(Texts.key(month), 0),
                    Integer.parseInt(day));
        } catch (final DateTimeException ex) {
            return null;
        }
    }

    private static Map<String, Integer> monthNames() {
        final Map<String, Integer> names = new HashMap<>(Map.of("sept", Month.SEPTEMBER.getValue()));
        for (final Locale locale : List.of(Locale.ENGLISH, Locale.GERMAN, Locale.FRENCH)) {
            for (final Month month : Month.values()) {
                names.put(Texts.key(month.getDisplayName(TextStyle.FULL, locale)), month.getValue());
                names.put(Texts.key(month.getDisplayName(TextStyle.SHORT, locale)), month.getValue());
            }
        }
        return Map.copyOf(names);
    }
}
