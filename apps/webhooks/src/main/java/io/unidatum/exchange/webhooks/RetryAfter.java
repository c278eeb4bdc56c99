package io.unidatum.exchange.webhooks;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;

/** Reads the Retry-After header, which holds seconds or an HTTP date. */
final class RetryAfter {
    private RetryAfter() {}

    /** Returns the delay in seconds, or 0 if the header is null, malformed or a date in the past. */
    static long seconds(final String header, final Instant now) {
        final String text = header == null ? "0" : header.strip();
        if (text.matches("\\d{1,18}")) {
            return Long.parseLong(text);
        }
        try {
            final Instant time = DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from);
            return Math.max(0, time.getEpochSecond() - now.getEpochSecond());
        } catch (final DateTimeParseException ex) {
            return 0;
        }
    }
}
