package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;

/**
 * Translates a span's time bounds to SQL. Absent bounds are omitted, so that they do not affect the query plan. Stored
 * times are rounded down to microseconds, so bounds are rounded up. Stateless.
 */
final class TimeBounds {
    static final long NS_PER_US = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long US_PER_S = TimeUnit.SECONDS.toMicros(1);

    private TimeBounds() {}

    /** Returns the conditions on a column, each prefixed with AND. */
    static String condition(final String column, final Span span) {
        return (span.fromNs() > 0 ? " AND " + column + " >= ?" : "")
                + (span.beforeNs() < Long.MAX_VALUE ? " AND " + column + " < ?" : "");
    }

    /** Works like {@link #condition}, but writes the times into the SQL. */
    static String literalCondition(final String column, final Span span) {
        return (span.fromNs() > 0
                        ? " AND " + column + " >= '" + time(span.fromNs()).toInstant() + "'"
                        : "")
                + (span.beforeNs() < Long.MAX_VALUE
                        ? " AND " + column + " < '" + time(span.beforeNs()).toInstant() + "'"
                        : "");
    }

    static OffsetDateTime time(final long epochNs) {
        final long micros = -Math.floorDiv(-epochNs, NS_PER_US);
        return Instant.ofEpochSecond(
                        Math.floorDiv(micros, US_PER_S), TimeUnit.MICROSECONDS.toNanos(Math.floorMod(micros, US_PER_S)))
                .atOffset(ZoneOffset.UTC);
    }
}
