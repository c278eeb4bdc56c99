package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.audit.reconciliation.Reconciler;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.benchmarks.retention.Measurements.Kind;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** Generates a ledger of one size and measures it. Throws if reconciliation is not clean or rows are lost. */
record RetentionRun(DataSource source, DataSource pool, Path archiveFolder, Measurements measurements) {
    private static final int MONTHS = 20;
    private static final int ARCHIVED_MONTHS = 2;
    private static final int NEW_TRADES = 1_000;
    private static final String SIZE = "SELECT pg_database_size(current_database())";
    private static final String CHECKSUM_OF_SECOND_MONTH = """
            SELECT sum(hash) FROM (
              SELECT hash_record(r) FROM ledger_entries r WHERE booked_at >= '2024-02-01Z' AND booked_at < '2024-03-01Z'
              UNION ALL
              SELECT hash_record(r) FROM trades r WHERE traded_at >= '2024-02-01Z' AND traded_at < '2024-03-01Z'
              UNION ALL
              SELECT hash_record(r) FROM orders r WHERE created_at >= '2024-02-01Z' AND created_at < '2024-03-01Z'
            ) rows (hash)""";

    /**
     * Runs all measurements. {@code repeatsFullRun} adds a second full reconciliation after archiving, which takes
     * minutes on the largest ledger.
     *
     * @param switchMonth the number of months before the switch to the compact layout.
     */
    void run(final long trades, final long accounts, final long switchMonth, final boolean repeatsFullRun)
            throws Exception {
        final long startNs = System.nanoTime();
        final GeneratedLedger ledger = new GeneratedLedger(source, accounts);
        final int earlyMonths = (int) Math.min(switchMonth, MONTHS);
        if (earlyMonths > 0) {
            ledger.addMonths(earlyMonths, trades / MONTHS);
        }
        if (earlyMonths < MONTHS) {
            ledger.switchLayout().addMonths(MONTHS - earlyMonths, trades / MONTHS);
        }
        measurements.print("generate", (System.nanoTime() - startNs) / 1e9, "s");
        measurements.print("trades", number("SELECT max(trade_id) FROM trades"), "rows");
        measurements.print("ledger_entries", number("SELECT count(*) FROM ledger_entries"), "rows");
        measurements.add("database", Kind.SPACE, number(SIZE) / DiskWatch.GB);

        BusyRequests.measure(source, measurements);
        reconcile("reconcile_full", true);
        ledger.addMonths(1, NEW_TRADES);
        reconcile("reconcile_quick", false);
        ledger.markReconciled();
        archiveAndRestore();
        // At this point one month is still archived. A second month has been restored, but is also included in the
        // opening balances.
        reconcile("reconcile_quick_after_archive", false);
        if (repeatsFullRun) {
            reconcile("reconcile_full_after_archive", true);
        }
    }

    private void archiveAndRestore() throws Exception {
        final long checksum = number(CHECKSUM_OF_SECOND_MONTH);
        final long size = number(SIZE);
        try (HistoryArchive archive = HistoryArchive.open(source, archiveFolder, step -> {})) {
            measurements.time(
                    "archive_two_months",
                    Kind.PROPORTIONAL_TIME,
                    () -> archive.archive(GeneratedLedger.startOf(ARCHIVED_MONTHS)));
            require(number(CHECKSUM_OF_SECOND_MONTH) == 0, "archived rows are still in the database");
            measurements.print("archive_rows", number("SELECT sum(row_count) FROM archive_files"), "rows");
            measurements.print("archive_freed", (size - number(SIZE)) / DiskWatch.GB, "GB");
            measurements.add(
                    "archive_files", Kind.SPACE, number("SELECT sum(bytes) FROM archive_files") / DiskWatch.GB);
            measurements.time(
                    "restore_one_month",
                    Kind.PROPORTIONAL_TIME,
                    () -> archive.restore(GeneratedLedger.startOf(1), GeneratedLedger.startOf(2)));
        }
        require(number(CHECKSUM_OF_SECOND_MONTH) == checksum, "the restored rows differ from the archived ones");
    }

    private void reconcile(final String name, final boolean isFull) throws Exception {
        final Reconciler reconciler = new Reconciler(GeneratedBalances.read(source), pool, null, List.of());
        final Report report = measurements.time(
                name, isFull ? Kind.PROPORTIONAL_TIME : Kind.CONSTANT_TIME, () -> reconciler.run(isFull, true));
        require(report.isClean(), report.text());
    }

    private long number(final String sql) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return Sql.number(connection, sql);
        }
    }

    private static void require(final boolean condition, final String problem) {
        if (!condition) {
            throw new IllegalStateException("FAILED: " + problem);
        }
    }
}
