package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.UserError;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/** Parses the time of {@code --until}. It must have a zone, because a guess could be hours past the mistake. */
final class RecoveryTime {
    private RecoveryTime() {}

    /** Accepts ISO 8601, and the forms in which psql, PostgreSQL's log and journalctl print times. */
    static Instant parse(final String text) {
        final String iso = text.strip()
                .replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) ", "$1T")
                .replaceFirst("(?i) ?(UTC|GMT)$", "Z")
                .replaceFirst(" ([+-][\\d:]+)$", "$1")
                .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
        try {
            return OffsetDateTime.parse(iso).toInstant();
        } catch (final DateTimeParseException ex) {
            throw new UserError("--until " + text + ": must be 'end', or a time in UTC or with an offset, such as "
                    + "2026-11-23T14:05:00Z or '2026-11-23 15:05+01'");
        }
    }
}
