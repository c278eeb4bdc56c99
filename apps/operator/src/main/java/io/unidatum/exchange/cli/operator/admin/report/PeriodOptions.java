package io.unidatum.exchange.cli.operator.admin.report;

import io.unidatum.exchange.cli.base.Dates;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.ledger.archive.ArchivePeriod;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine.Option;

/** The days that a report of trades covers. */
final class PeriodOptions {
    @Option(
            names = "--from",
            required = true,
            paramLabel = Dates.DAY_LABEL,
            converter = Dates.Day.class,
            description = "First day")
    private LocalDate from;

    @Option(
            names = "--through",
            paramLabel = Dates.DAY_LABEL,
            converter = Dates.Day.class,
            description = "Last day, which is included and must be over (default: up to the ledger's latest event)")
    private LocalDate through;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            defaultValue = "UTC",
            description = "Time zone of the days, such as Europe/Berlin (default: UTC)")
    private ZoneId zone;

    /** A half-open range of time. */
    record Period(Instant from, Instant before) {}

    ZoneId zone() {
        return zone;
    }

    /** Returns the period, and fails unless the snapshot has all of its trades. */
    Period completeIn(final LedgerSnapshot ledger) {
        if (through != null && through.isBefore(from)) {
            throw new UserError("the first day, " + from + ", is after the last day, " + through);
        }
        final Period period = new Period(startOf(from), through == null ? ledger.end() : startOf(through.plusDays(1)));
        ledger.requireReached(through == null ? period.from() : period.before());
        final List<ArchivePeriod> archived = ledger.archivedBetween(period.from(), period.before());
        if (!archived.isEmpty()) {
            throw LedgerSnapshot.needsRestore(archived);
        }
        return period;
    }

    private Instant startOf(final LocalDate day) {
        return day.atStartOfDay(zone).toInstant();
    }
}
