package io.unidatum.exchange.benchmarks.retention;

import static io.unidatum.exchange.benchmarks.retention.PagedLedger.BUSY_ACCOUNT;
import static io.unidatum.exchange.benchmarks.retention.PagedLedger.RARE_ACCOUNT;
import static io.unidatum.exchange.benchmarks.retention.PagedLedger.SCATTERED_ACCOUNT;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import javax.sql.DataSource;

/**
 * Measures pages after many days of daily partitions, before and after those are archived. A machine's speed drifts, so
 * each measurement takes turns with a database that is on its first day.
 *
 * @param days the number of days to archive. Yesterday and today follow them, because they cannot be archived yet.
 */
record ManyDays(int days, int tradesPerDay, int markets, int turns) {
    private static final int RECENT_DAYS = 2;
    private static final Span NEWEST = Span.newest(100);
    private static final List<PageRequest> PAGES = List.of(
            PageRequest.closedOrders("orders", BUSY_ACCOUNT, NEWEST),
            PageRequest.closedOrders("orders_rare", RARE_ACCOUNT, NEWEST),
            PageRequest.closedOrders("orders_scattered", SCATTERED_ACCOUNT, NEWEST),
            PageRequest.fills("fills", BUSY_ACCOUNT, NEWEST),
            PageRequest.fills("fills_rare", RARE_ACCOUNT, NEWEST),
            PageRequest.newestEntries("entries", BUSY_ACCOUNT, NEWEST.limit()),
            PageRequest.newestEntries("entries_rare", RARE_ACCOUNT, NEWEST.limit()));

    void measure(final BenchmarkPostgres postgres) throws IOException, SQLException {
        final long startNs = System.nanoTime();
        final DataSource firstDay = PagingProgram.createDatabase(postgres, "first_day");
        new PagedLedger(firstDay, markets).generateDays(1, tradesPerDay);
        final DataSource later = PagingProgram.createDatabase(postgres, "later");
        new PagedLedger(later, markets).generateDays(days + RECENT_DAYS, tradesPerDay);
        Figures.print("days_generate", (System.nanoTime() - startNs) / 1e9, "s");
        Figures.print("days_count", days, "days");

        compare("unarchived", firstDay, later);
        archive(later, Files.createDirectory(postgres.folder().resolve("archive")));
        compare("archived", firstDay, later);
    }

    private void archive(final DataSource source, final Path folder) throws IOException, SQLException {
        final Instant end = PagedLedger.FIRST_DAY
                .plusDays(days)
                .atStartOfDay(ZoneOffset.UTC)
                .toInstant();
        final long startNs = System.nanoTime();
        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            final int archived = archive.archive(end);
            if (archived != days) {
                throw new IllegalStateException("FAILED: " + archived + " of " + days + " days were archived");
            }
        }
        Figures.print("days_archive", (System.nanoTime() - startNs) / 1e9, "s");
        try (Connection connection = source.getConnection()) {
            final long kept = Sql.number(connection, "SELECT count(*) FROM orders WHERE created_at < ?", end);
            if (kept < days) {
                throw new IllegalStateException("FAILED: " + days + " archived days keep only " + kept + " orders");
            }
            Figures.print("days_kept_orders", kept, "rows");
            PagedLedger.settle(connection);
        }
    }

    private void compare(final String state, final DataSource firstDay, final DataSource later) throws SQLException {
        try (Connection first = firstDay.getConnection();
                Connection second = later.getConnection()) {
            final PageTimes firstTimes = new PageTimes(first, PAGES);
            final PageTimes laterTimes = new PageTimes(second, PAGES);
            for (int turn = 0; turn < PageTimes.WARM_UP_TURNS + turns; turn++) {
                firstTimes.takeTurn();
                laterTimes.takeTurn();
            }
            final String prefix = "days_" + state + "_";
            Figures.print(prefix + "partitions", Sql.number(second, "SELECT count(*) FROM partitions"), "tables");
            for (final PageRequest page : PAGES) {
                final String name = prefix + page.name();
                Figures.print(name + "_first_day", firstTimes.medianMs(page), "ms");
                Figures.print(name, laterTimes.medianMs(page), "ms");
                Figures.print(name + "_ratio", laterTimes.medianMs(page) / firstTimes.medianMs(page), "x");
                Figures.print(name + "_rows", laterTimes.rows(page), "rows");
            }
        }
    }
}
