package io.unidatum.exchange.cli.operator.preflight;

import java.time.Clock;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;

/**
 * Warns if the JDK is more than one quarterly update old. The check never fails, because a date alone must not stop an
 * installation that worked the day before.
 *
 * @param releaseDate the JDK's {@code java.version.date}, such as 2026-04-21. Any other text skips the check.
 */
record JavaAgeCheck(String releaseDate, Clock clock) {
    private static final int TOLERATED_UPDATES = 1;

    static JavaAgeCheck ofThisJvm() {
        return new JavaAgeCheck(System.getProperty("java.version.date", ""), Clock.systemUTC());
    }

    void run(final Findings findings) {
        final int missed = missedUpdates();
        if (missed > TOLERATED_UPDATES) {
            findings.warn(
                    "Java updates",
                    "the JDK of " + releaseDate + " lacks the security fixes of " + missed + " quarterly updates: "
                            + "install a newer one (see 'exchange manual runtime#security-updates')");
        }
    }

    /**
     * Updates appear in the first month of each quarter. Vendors publish them on different days, so an update counts
     * only once that month has ended.
     */
    private int missedUpdates() {
        try {
            return quarterOf(LocalDate.now(clock).minusMonths(1)) - quarterOf(LocalDate.parse(releaseDate));
        } catch (final DateTimeParseException ex) {
            return 0;
        }
    }

    private static int quarterOf(final LocalDate date) {
        return date.getYear() * 4 + (date.getMonthValue() - 1) / 3;
    }
}
