package io.unidatum.exchange.benchmarks.retention;

import static io.unidatum.exchange.benchmarks.retention.PagedLedger.BUSY_ACCOUNT;
import static io.unidatum.exchange.benchmarks.retention.PagedLedger.SCATTERED_ACCOUNT;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.runner.Baton;
import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/**
 * Times one build's pages of a ledger with many markets. It also runs on the classes of builds that do not have it, so
 * it may use only what they have too.
 */
public final class MeasuredPagingProgram {
    /** The setting with the JDBC URL of the build's database. */
    static final String DATABASE_URL = "BENCH_DATABASE_URL";

    private MeasuredPagingProgram() {}

    public static void main(final String[] arguments) throws SQLException {
        final Settings settings = Settings.ofEnvironment();
        final List<PageRequest> pages = pages(settings.number("TRADES", 0, 1) / 2);
        final int turns = PageTimes.WARM_UP_TURNS + settings.count("TURNS", 1, 1);
        try (Connection connection = DriverManager.getConnection(settings.word(DATABASE_URL, ""))) {
            final PageTimes times = new PageTimes(connection, pages);
            for (int turn = 0; turn < turns; turn++) {
                Baton.pass();
                times.takeTurn();
            }
            pages.forEach(page -> Figures.print(page.name(), times.medianMs(page), "ms"));
        }
    }

    private static List<PageRequest> pages(final long middleTradeId) {
        final Span newest = Span.newest(100);
        return List.of(
                PageRequest.fills("fills", BUSY_ACCOUNT, newest),
                PageRequest.fills("fills_1000", BUSY_ACCOUNT, Span.newest(1_000)),
                PageRequest.fills("fills_middle", BUSY_ACCOUNT, newest.before(middleTradeId)),
                PageRequest.fills("fills_oldest_first", BUSY_ACCOUNT, newest.startingAt(middleTradeId)),
                PageRequest.fills("fills_scattered", SCATTERED_ACCOUNT, newest),
                PageRequest.newestEntries("entries", BUSY_ACCOUNT, 100),
                PageRequest.newestEntries("entries_1000", BUSY_ACCOUNT, 1_000));
    }
}
