package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.api.ApiError;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The duration of a candle. Intervals are aligned to UTC; weeks start on Monday and months on their first day. */
public enum CandleInterval {
    SECOND("1s", 1),
    MINUTE("1m", 60),
    MINUTES_3("3m", 180),
    MINUTES_5("5m", 300),
    MINUTES_15("15m", 900),
    MINUTES_30("30m", 1_800),
    HOUR("1h", 3_600),
    HOURS_2("2h", 7_200),
    HOURS_4("4h", 14_400),
    HOURS_6("6h", 21_600),
    HOURS_8("8h", 28_800),
    HOURS_12("12h", 43_200),
    DAY("1d", 86_400),
    /** Three days. Intervals are counted from 2000-01-03, as in the SQL definition of {@code candles_of}. */
    DAYS_3("3d", 259_200),
    WEEK("1w", 604_800),
    /** One calendar month. The length given is the maximum, 31 days. */
    MONTH("1M", 2_678_400);

    /** The origin to which intervals are aligned, in epoch seconds: Monday, 2000-01-03. */
    private static final long ORIGIN_S = 946_857_600L;

    /** The longest interval that the ledger stores. */
    private static final long MAX_STORED_S = DAY.seconds;

    private static final String NAMES =
            Stream.of(values()).map(CandleInterval::text).collect(Collectors.joining(", "));

    private final String text;
    private final long seconds;

    CandleInterval(final String text, final long seconds) {
        this.text = text;
        this.seconds = seconds;
    }

    /** The interval's name on the wire, such as {@code 15m}. */
    public String text() {
        return text;
    }

    /**
     * Looks up an interval by name, or returns null. Case is ignored, except that {@code m} means minutes and {@code M}
     * months.
     */
    public static CandleInterval of(final String text) {
        for (final CandleInterval interval : values()) {
            if (interval.text.equals(text) || interval != MONTH && isSameWord(interval.text, text)) {
                return interval;
            }
        }
        return null;
    }

    /**
     * Parses a required interval name.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException INVALID_INTERVAL if there is none of that name.
     */
    public static CandleInterval require(final String text) {
        final CandleInterval interval = of(text);
        if (interval == null) {
            throw ApiError.badRequest("INVALID_INTERVAL", "interval must be one of " + NAMES);
        }
        return interval;
    }

    /** Returns the start of the candle that contains a time. Both are in ns since the epoch. */
    public long startOf(final long timeNs) {
        final long timeS = Math.floorDiv(timeNs, TimeUnit.SECONDS.toNanos(1));
        if (this == MONTH) {
            return ns(dateOf(timeS).withDayOfMonth(1));
        }
        return TimeUnit.SECONDS.toNanos(timeS - Math.floorMod(timeS - ORIGIN_S, seconds));
    }

    /** Adds {@code count} intervals, which may be negative, to a candle's start time in ns. */
    public long plus(final long startNs, final long count) {
        if (this == MONTH) {
            return ns(dateOf(TimeUnit.NANOSECONDS.toSeconds(startNs)).plus(count, ChronoUnit.MONTHS));
        }
        return startNs + TimeUnit.SECONDS.toNanos(count * seconds);
    }

    /** Compares ignoring case, except for a trailing M, which could mean months. */
    private static boolean isSameWord(final String name, final String text) {
        return !text.endsWith("M") && name.equalsIgnoreCase(text);
    }

    /** Returns the length in minutes of the longest stored candles from which this interval can be built. */
    int storedMinutes() {
        return (int) TimeUnit.SECONDS.toMinutes(Math.min(seconds, MAX_STORED_S));
    }

    private static LocalDate dateOf(final long timeS) {
        return Instant.ofEpochSecond(timeS).atOffset(ZoneOffset.UTC).toLocalDate();
    }

    private static long ns(final LocalDate date) {
        return TimeUnit.SECONDS.toNanos(date.toEpochSecond(LocalTime.MIDNIGHT, ZoneOffset.UTC));
    }
}
