package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.OrderTermsEncoder;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a command of any size is written in batches of bounded size. */
@Slow
class LargeCommandRowsTest {
    private static final long ACCOUNT = 1001;
    private static final long MARKET = 1;
    private static final int EVENTS_PER_FRAME = 40;
    private static final String ORDER_LOOKUPS =
            "SELECT sum(idx_scan) FROM pg_stat_user_tables WHERE relname LIKE 'order_rows%'";

    private final TestPostgres postgres = TestPostgres.shared();
    private final TestJournal journal = new TestJournal();
    private final JournalScript script = new JournalScript(journal);
    private LedgerContext context;

    @BeforeEach
    void openMarket() throws SQLException {
        context = LedgerContexts.of(postgres, postgres.createDatabase());
        context.maxBatchRows = 500;
        script.genesis().feeTier(0, 0, 0).asset(1, "DEC").asset(2, "USD").end();
        script.instrument(MARKET, "DEC/USD", 1, 2).account(ACCOUNT, 0, 0).end();
    }

    @Test
    void shouldResumeInTheMiddleOfAMassCancel() throws SQLException {
        final int orders = JournalFollower.MAX_ATOMIC_EVENTS + 1_000;
        for (int id = 1; id <= orders; id++) {
            script.accepted(id, ACCOUNT, MARKET, Side.SELL, 1, 1, orders - id, id, "")
                    .end();
        }
        final long before = journal.end().sequence();
        try (StepwiseLedger ledger = start()) {
            journal.framesPerPoll(orders);
            ledger.catchUp(journal);
            journal.framesPerPoll(1);
            for (int id = 1; id <= orders; id++) {
                script.cancelled(id, ACCOUNT, MARKET, Side.SELL, CancelReason.OPERATOR, id, orders - id);
                if (id % EVENTS_PER_FRAME == 0) {
                    script.frame(id == orders);
                }
            }
            ledger.stepUntil(() -> ledger.committed() > before);

            assertThat(ledger.committed() - before).isEqualTo(JournalFollower.MAX_ATOMIC_EVENTS + EVENTS_PER_FRAME);
            assertThat(number("SELECT held FROM balances"))
                    .isEqualTo(number("SELECT count(*) FROM orders WHERE cancel_reason IS NULL"));
        }

        try (StepwiseLedger restarted = start()) {
            restarted.catchUp(journal);
        }
        assertThat(number("SELECT count(*) FROM orders WHERE cancel_reason IS NULL"))
                .isZero();
        assertThat(number("SELECT count(*) FROM order_status_changes")).isEqualTo(orders);
        assertThat(number("SELECT available FROM balances")).isEqualTo(orders);
        // PostgreSQL publishes a session's statistics after it has ended.
        await("each order to have been looked up by its key").until(() -> number(ORDER_LOOKUPS) >= orders);
    }

    @Test
    void shouldStopReadingAtAFullBatchThoughNoPollEndsWithACommand() throws SQLException {
        final int orders = 5_000;
        final int ordersPerSlice = 2 * EVENTS_PER_FRAME;
        for (int id = 1; id <= orders; id++) {
            script.accepted(id, ACCOUNT, MARKET, Side.SELL, 1, 1, orders - id, id, "")
                    .end();
        }
        try (StepwiseLedger ledger = start()) {
            ledger.catchUp(journal);
            final long before = journal.end().sequence();
            // Polls and slices have two frames each, and the first command puts them out of step.
            journal.framesPerPoll(2);
            script.rested(1, MARKET, Side.SELL, 1, 1).end();
            for (int id = 1; id <= orders; id++) {
                script.cancelled(id, ACCOUNT, MARKET, Side.SELL, CancelReason.OPERATOR, id, orders - id);
                if (id % EVENTS_PER_FRAME == 0) {
                    script.frame(id % ordersPerSlice == 0 || id == orders);
                }
            }

            // The writer does not run, as if PostgreSQL were slow.
            for (int poll = 0; poll < journal.frames().size(); poll++) {
                ledger.follower.doWork();
            }
            final long batches = LedgerContext.MAX_UNWRITTEN_BATCHES;
            assertThat(ledger.received() - before)
                    .isLessThanOrEqualTo(batches * (context.maxBatchRows + ordersPerSlice));

            ledger.catchUp(journal);
        }
        assertThat(number("SELECT count(*) FROM orders WHERE cancel_reason IS NULL"))
                .isZero();
    }

    @Test
    void shouldNotSeparateAnOrderFromItsTerms() throws SQLException {
        context.maxBatchRows = 1;
        try (StepwiseLedger ledger = start()) {
            script.accepted(1, ACCOUNT, MARKET, Side.SELL, 1, 1, 1, 1, "").end();
            ledger.catchUp(journal);
            for (int i = 0; i < JournalFollower.MAX_ATOMIC_EVENTS; i++) {
                script.rested(1, MARKET, Side.SELL, 1, 1).frame(false);
            }
            script.accepted(2, ACCOUNT, MARKET, Side.SELL, 1, 1, 0, 2, "").frame(false);
            script.event(new OrderTermsEncoder()).orderId(2).stopPrice(7).listId(0);
            script.end();
            ledger.catchUp(journal);
        }

        assertThat(number("SELECT stop_price FROM orders WHERE order_id = 2")).isEqualTo(7);
    }

    private StepwiseLedger start() {
        return new StepwiseLedger(context, journal, WriteStep.Listener.NONE);
    }

    private long number(final String query) throws SQLException {
        try (Connection connection = PostgresAccess.direct(context).getConnection()) {
            return Sql.number(connection, query);
        }
    }
}
