package io.unidatum.exchange.ledger.archive;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.startOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the SQL function {@code trades_after} gives its reader every trade once, or fails. */
@Slow
class TradeCursorTest {
    private static final int PER_MONTH = 40;
    private static final int PAGE = 25;
    private static final Cursor START = new Cursor(0, 0);
    private static final TestPostgres POSTGRES = TestPostgres.shared();
    private static final String ACCESSIBLE_TABLES = """
            SELECT relname FROM pg_class
            WHERE oid >= 16384 AND has_table_privilege('trade_feed', oid, 'SELECT, INSERT, UPDATE, DELETE')""";

    private final String database = POSTGRES.createDatabase();
    private final DataSource source = POSTGRES.connections(database);
    private final List<Cursor> stored = new ArrayList<>();
    private GeneratedLedger ledger;

    private record Cursor(long tradeId, long sequence) {}

    @BeforeAll
    static void createRoles() throws SQLException {
        POSTGRES.execute("postgres", "CREATE ROLE trade_feed LOGIN; CREATE ROLE not_trade_feed LOGIN");
    }

    @AfterAll
    static void dropRoles() throws SQLException {
        POSTGRES.execute("postgres", "DROP ROLE trade_feed, not_trade_feed");
    }

    @BeforeEach
    void generate() throws SQLException {
        ledger = new GeneratedLedger(source, 4).addMonths(3, PER_MONTH).markReconciled();
    }

    @Test
    void shouldReadNewPartitionsButNoTable() throws SQLException {
        consume();
        ledger.addMonths(1, PER_MONTH);
        consume();

        assertThat(stored).hasSize(4 * PER_MONTH).isEqualTo(allTrades());
        assertThat(POSTGRES.query(database, ACCESSIBLE_TABLES)).isEmpty();
        assertFails(() -> page("not_trade_feed", START, PAGE), "42501", "only the role trade_feed");
        assertFails(() -> page("trade_feed", START, 0), "22023", "1 to 100000 rows");
        assertFails(() -> page("trade_feed", new Cursor(5, 0), PAGE), "22023", "trade_id and sequence");
    }

    @Test
    void shouldStopAtEachArchivedPeriodUntilItIsRestored(@TempDir final Path folder) throws SQLException, IOException {
        final List<Cursor> all = allTrades();
        // The fills of this open order stay in the database, and must not hide the gap.
        POSTGRES.execute(database, "UPDATE early_orders SET status = 2 WHERE order_id = 1");

        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            archive.archive(startOf(2));
            assertFails(this::consume, "TF002", "--before 2024-02-01");
            assertThat(stored).isEmpty();
            assertThat(page("trade_feed", all.get(2 * PER_MONTH - 1), PER_MONTH))
                    .as("after the last archived trade")
                    .isEqualTo(all.subList(2 * PER_MONTH, all.size()));

            archive.restore(startOf(0), startOf(1));
            assertFails(this::consume, "TF002", "history restore --from 2024-02-01 --before 2024-03-01");
            assertThat(stored).isEqualTo(all.subList(0, PER_MONTH));

            archive.restore(startOf(1), startOf(2));
            consume();
        }
        assertThat(stored).isEqualTo(all);
    }

    @Test
    void shouldRefuseACursorThatIsAheadOrLost() throws SQLException {
        consume();
        final Cursor survivor = stored.get(stored.size() - 1);
        final long gapEnd = 1_800_000_000_000_000L;
        final Cursor lost = new Cursor(survivor.tradeId() + 1, gapEnd - 1);
        assertFails(() -> page("trade_feed", lost, PAGE), "TF001", "try again");

        // After a restore, a new trade has the lost trade's id.
        POSTGRES.execute(database, """
                CREATE TEMPORARY TABLE next AS SELECT * FROM trades ORDER BY trade_id DESC LIMIT 1;
                UPDATE next SET trade_id = trade_id + 1, sequence = %1$d;
                INSERT INTO trades SELECT * FROM next;
                UPDATE journal_position SET sequence = %1$d""".formatted(gapEnd));

        assertFails(
                () -> page("trade_feed", lost, PAGE),
                "TF003",
                "stored after (" + survivor.tradeId() + ", " + survivor.sequence() + ")");
        assertThat(page("trade_feed", survivor, PAGE)).containsExactly(new Cursor(lost.tradeId(), gapEnd));
    }

    private void consume() throws SQLException {
        List<Cursor> next;
        do {
            next = page("trade_feed", stored.isEmpty() ? START : stored.get(stored.size() - 1), PAGE);
        } while (stored.addAll(next));
    }

    private List<Cursor> page(final String role, final Cursor after, final int rows) throws SQLException {
        final String url = POSTGRES.url(database).replace("user=" + TestPostgres.USER, "user=" + role);
        try (Connection connection = DriverManager.getConnection(url)) {
            return Sql.list(
                    connection,
                    "SELECT trade_id, sequence FROM trades_after(?, ?, ?)",
                    row -> new Cursor(row.getLong(1), row.getLong(2)),
                    after.tradeId(),
                    after.sequence(),
                    rows);
        }
    }

    private List<Cursor> allTrades() throws SQLException {
        try (Connection connection = source.getConnection()) {
            return Sql.list(
                    connection,
                    "SELECT trade_id, sequence FROM trades ORDER BY sequence",
                    row -> new Cursor(row.getLong(1), row.getLong(2)));
        }
    }

    private static void assertFails(final ThrowingCallable call, final String state, final String message) {
        assertThatThrownBy(call).hasMessageContaining(message).hasFieldOrPropertyWithValue("SQLState", state);
    }
}
