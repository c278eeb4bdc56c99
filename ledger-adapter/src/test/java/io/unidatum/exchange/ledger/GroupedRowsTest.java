package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.history.GroupedHistory;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

@Slow
class GroupedRowsTest {
    private static final List<String> TABLES = List.of(
            "orders",
            "order_amendments",
            "order_reductions",
            "order_status_changes",
            "trades",
            "balances",
            "ledger_entries",
            "positions",
            "transfers",
            "withdrawals");

    private final TestPostgres postgres = TestPostgres.shared();
    private final TestJournal single = new TestJournal();
    private final TestJournal grouped = new TestJournal();

    @Test
    void shouldWriteTheSameRowsForGroupsAndCommitOnlyWholeCommands() throws SQLException {
        new GroupedHistory(1, into(single), into(grouped)).withLargeCommand().run(20);
        final String expected = postgres.createDatabase();
        final String actual = postgres.createDatabase();
        single.framesPerPoll(single.frames().size());
        try (StepwiseLedger ledger = start(expected, single, 10_000)) {
            ledger.catchUp(single);
        }

        // Stop the first adapter while it has read only the start of a large command.
        final int unfinished = grouped.frames().stream()
                .map(TestJournal.Frame::lastOfCommand)
                .toList()
                .indexOf(false);
        final long whole = grouped.frames().get(unfinished).before().sequence();
        grouped.framesPerPoll(1);
        grouped.limit(unfinished + 1);
        try (StepwiseLedger ledger = start(actual, grouped, 1)) {
            ledger.stepUntil(() -> ledger.committed() >= whole && ledger.received() > whole);
            assertThat(ledger.committed()).isEqualTo(whole);
        }
        grouped.limit(Integer.MAX_VALUE);
        try (StepwiseLedger ledger = start(actual, grouped, 1)) {
            ledger.catchUp(grouped);
        }

        for (final String table : TABLES) {
            final String query = "SELECT t::text FROM " + table + " t ORDER BY 1";
            assertThat(postgres.query(actual, query)).as(table).isEqualTo(postgres.query(expected, query));
        }
        assertThat(postgres.query(actual, "SELECT 1 FROM trades")).hasSizeGreaterThan(20);
    }

    private StepwiseLedger start(final String database, final TestJournal journal, final int maxBatchRows) {
        final LedgerContext context = LedgerContexts.of(postgres, database);
        context.maxBatchRows = maxBatchRows;
        return new StepwiseLedger(context, journal, WriteStep.Listener.NONE);
    }

    private static JournalSink into(final TestJournal journal) {
        return (buffer, offset, length, first, count, hash, position) -> journal.append(buffer, offset, length);
    }
}
