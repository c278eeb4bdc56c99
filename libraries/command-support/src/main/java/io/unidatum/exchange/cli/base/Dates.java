package io.unidatum.exchange.cli.base;

import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the days and the absolute times of command lines. */
public final class Dates {
    /** The label of an option that takes a {@link Time}. The operators' page chooses its control by the label. */
    public static final String TIME_LABEL = "DATE_TIME";

    /** The label of an option that takes a {@link Day}. */
    public static final String DAY_LABEL = "DATE";

    /** Describes the valid times, for help texts and errors. */
    public static final String TIME_FORM =
            "a time in UTC or with an offset, such as 2026-11-23T14:05:00Z or '2026-11-23 15:05+01'";

    /** The exchange counts nanoseconds since 1970 in 63 bits, which last until 2262. */
    private static final int FIRST_YEAR = 1970;

    private static final int LAST_YEAR = 2261;

    private Dates() {}

    /**
     * Converts ISO 8601, and the forms in which psql, PostgreSQL's log and journalctl print times. A time must have a
     * zone, because a guess could be hours off.
     */
    public static final class Time implements ITypeConverter<Instant> {
        @Override
        public Instant convert(final String text) {
            final String iso = text.strip()
                    .replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) ", "$1T")
                    .replaceFirst("(?i) ?(UTC|GMT)$", "Z")
                    .replaceFirst(" ([+-][\\d:]+)$", "$1")
                    .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
            try {
                final OffsetDateTime time = OffsetDateTime.parse(iso);
                checkYear(text, time.getYear());
                return time.toInstant();
            } catch (final DateTimeParseException ex) {
                throw new TypeConversionException(text + " is not " + TIME_FORM);
            }
        }
    }

    /** Converts a day in the order year, month, day. Other orders mean different days in different countries. */
    public static final class Day implements ITypeConverter<LocalDate> {
        @Override
        public LocalDate convert(final String text) {
            try {
                final LocalDate day = LocalDate.parse(text.strip());
                checkYear(text, day.getYear());
                return day;
            } catch (final DateTimeParseException ex) {
                throw new TypeConversionException(
                        text + " is not a day of the calendar: write year, month and day, such as 2026-12-31");
            }
        }
    }

    private static void checkYear(final String text, final int year) {
        if (year < FIRST_YEAR || year > LAST_YEAR) {
            throw new TypeConversionException(text + " is not in the years " + FIRST_YEAR + " to " + LAST_YEAR);
        }
    }
}
