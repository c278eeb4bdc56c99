package io.unidatum.exchange.gateway.history;

import io.unidatum.exchange.gateway.api.ApiError;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How long a candle lasts. All begin at round times of UTC, weeks on Monday, months on their first day. */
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
    /** Three days, counted from 2000-01-03 as the view {@code candles_of} does. */
    DAYS_3("3d", 259_200),
    WEEK("1w", 604_800),
    /** One month; the number is the longest. */
    MONTH("1M", 2_678_400);

    /** Monday, 2000-01-03. */
    private static final long ORIGIN_S = 946_857_600L;

    /** The ledger stores none that are longer. */
    private static final long LONGEST_STORED_S = DAY.seconds;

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

    /** By its name, in either case, but {@code 1m} is a minute and {@code 1M} a month; null if there is none. */
    public static CandleInterval of(final String text) {
        for (final CandleInterval interval : values()) {
            if (interval.text.equals(text) || interval != MONTH && isSameWord(interval.text, text)) {
                return interval;
            }
        }
        return null;
    }

    /**
     * Finds an interval that a client must have named.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException 400 INVALID_INTERVAL if there is none of that name.
     */
    public static CandleInterval require(final String text) {
        final CandleInterval interval = of(text);
        if (interval == null) {
            throw ApiError.badRequest("INVALID_INTERVAL", "interval must be one of " + NAMES);
        }
        return interval;
    }

    /** When the candle begins that a time is in; both in ns since the epoch. */
    public long startOf(final long timeNs) {
        final long timeS = Math.floorDiv(timeNs, TimeUnit.SECONDS.toNanos(1));
        if (this == MONTH) {
            return ns(dateOf(timeS).withDayOfMonth(1));
        }
        return TimeUnit.SECONDS.toNanos(timeS - Math.floorMod(timeS - ORIGIN_S, seconds));
    }

    /** When the candle begins that is so many after one, or before it if the count is negative; in ns. */
    public long plus(final long startNs, final long count) {
        if (this == MONTH) {
            return ns(dateOf(TimeUnit.NANOSECONDS.toSeconds(startNs)).plus(count, ChronoUnit.MONTHS));
        }
        return startNs + TimeUnit.SECONDS.toNanos(count * seconds);
    }

    /** 1H is an hour, but 5M may mean months. */
    private static boolean isSameWord(final String name, final String text) {
        return !text.endsWith("M") && name.equalsIgnoreCase(text);
    }

    /** The length, in minutes, of the longest stored candles that this one may be made of. */
    int storedMinutes() {
        return (int) TimeUnit.SECONDS.toMinutes(Math.min(seconds, LONGEST_STORED_S));
    }

    private static LocalDate dateOf(final long timeS) {
        return Instant.ofEpochSecond(timeS).atOffset(ZoneOffset.UTC).toLocalDate();
    }

    private static long ns(final LocalDate date) {
        return TimeUnit.SECONDS.toNanos(date.toEpochSecond(LocalTime.MIDNIGHT, ZoneOffset.UTC));
    }
}
