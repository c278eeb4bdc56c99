package io.unidatum.exchange.audit.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plants the errors that a defect of the engine would cause, while state machine and ledger still agree. */
class BrokenBooksTest {
    private static final long ANN = AgreeingLedger.FIRST;
    private static final long BEN = ANN + 1;
    private static final String ORDERS = """
            INSERT INTO instruments (instrument_id, symbol, base_asset, quote_asset, tick_size, lot_size,
              max_order_quantity, protection_band, status, sequence, created_at, updated_at)
            VALUES (1, 'BTC/USD', 1, 3, 1, 1, 9, 1, 1, 1, now(), now()),
              (2, 'ETH/USD', 2, 3, 1, 1, 9, 1, 1, 1, now(), now());
            INSERT INTO early_orders (order_id, account_id, instrument_id, price, quantity, filled_quantity,
              filled_notional,
              fee, accepted_sequence, last_sequence, created_at, updated_at, actor, maker_rate, taker_rate, flags, side,
              order_type, time_in_force, self_trade_prevention, status, request_id)
            SELECT n, %d, CASE n WHEN 1 THEN 1 ELSE 2 END, 1, 1, 0, 0, 0, 1, 1, now(), now(), 0, 0, 0, 0, 2, 1, 1, 1,
              CASE WHEN n IN (1, 50) THEN 1 ELSE 4 END, gen_random_uuid()
            FROM generate_series(1, 50) n""".formatted(BEN);

    private AgreeingLedger ledger;

    @BeforeEach
    void createLedger() throws SQLException {
        ledger = new AgreeingLedger(5);
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void shouldPauseAnAssetWithANegativeBalanceUntilOperatorsReleaseIt() throws SQLException {
        final GuardedRuns operators = new GuardedRuns(ledger.dataSource, false);
        final Reconciler reconciler = new Reconciler(ledger, ledger.dataSource, null, List.of());
        ledger.transfer(ANN, BEN, (int) AgreeingLedger.DEPOSIT + 7);

        assertThat(reconciler.run(false, false).differences())
                .singleElement()
                .extracting(Difference::line)
                .asString()
                .contains("account 1000 BTC", "-0.00000007", "negative amount available");
        assertThat(operators.paused()).as("after a run that only reads").isEmpty();

        assertThat(reconciler.run(false, true).text()).contains("account 1000 has a negative balance");
        assertThat(operators.paused()).containsExactly("BTC");

        operators.release("ann");
        operators.release("ben");
        assertThat(reconciler.run(false, true).differenceCount()).isOne();
        assertThat(operators.paused()).as("with the amount that was accepted").isEmpty();

        ledger.transfer(ANN, BEN, 1);
        reconciler.run(false, true);
        assertThat(operators.paused()).containsExactly("BTC");
    }

    @Test
    void shouldFindFundsThatAreHeldWithoutAnOrderOrWithdrawal() throws Exception {
        ledger.execute(ORDERS);
        ledger.execute(
                "UPDATE balances SET available = available - 5, held = 5 WHERE asset_id = 1 AND account_id <= " + BEN);
        ledger.execute("""
                INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, address, requested_sequence,
                  requested_at, request_id, actor) VALUES (1, 1000, 1, 4, 1, 'a', 1, now(), gen_random_uuid(), 0)""");
        assertThat(unexplainedHolds())
                .as("Ben's only open order in BTC is his oldest")
                .isEmpty();

        ledger.execute("UPDATE early_orders SET status = 4 WHERE order_id = 1; UPDATE withdrawals SET amount = 2");

        assertThat(unexplainedHolds()).containsExactlyInAnyOrder("account 1000 BTC 2", "account 1001 BTC 5");
        assertThat(new Reconciler(ledger, ledger.dataSource, null, List.of())
                        .run(true, false)
                        .text())
                .contains("held without an open order or withdrawal");
    }

    @Test
    void shouldNotCallARunCleanThatPassesOverANetworkInUse() throws SQLException {
        ledger.execute("INSERT INTO network_scans (network, first_hash, next_height) VALUES ('bitcoin', 'a', 7)");
        final Reconciler reconciler = new Reconciler(ledger, ledger.dataSource, null, List.of());

        assertThat(reconciler.run(true, false).problem()).contains("bitcoin was not compared");

        ledger.execute("UPDATE network_scans SET updated_at = now() - interval '2 days'");
        assertThat(reconciler.run(true, false).text()).contains("note: bitcoin was not compared", "CLEAN");
    }

    /** Uses slices that are smaller than the accounts and the orders. */
    private List<String> unexplainedHolds() throws SQLException, InterruptedException {
        final RunScope scope = new RunScope(true, ledger.database, ledger.database, new SliceSize(2, 7));
        final Report report = new Report(true, () -> {});
        new Run(scope, ScanRunner.UNLIMITED, report).scan(new HoldScan(scope));
        assertThat(report.end("").problem()).isEmpty();
        return report.differences().stream()
                .map(difference -> difference.subject() + " " + difference.found())
                .toList();
    }
}
