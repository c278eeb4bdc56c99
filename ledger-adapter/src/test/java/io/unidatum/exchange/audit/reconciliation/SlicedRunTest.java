package io.unidatum.exchange.audit.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests reconciliation of a ledger that spans several slices. The objects are recreated whenever a run starts or
 * resumes, as they would be after another adapter took over.
 */
@Slow
class SlicedRunTest {
    private static final int ACCOUNTS = 300;
    private static final SliceSize SIZE = new SliceSize(149, 300);
    private static final int WINDOWS = 6;
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final int MAX_TURNS = 100;

    private AgreeingLedger ledger;
    private BalanceSource cluster;
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");

    @BeforeEach
    void fill() throws SQLException {
        ledger = new AgreeingLedger(ACCOUNTS);
        cluster = ledger;
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void shouldResumeAfterEverySliceWhileTradingContinues() throws Exception {
        ledger.transfer(1_010, 1_290, 4_000);

        FullRun.Turn turn = turn(Duration.ZERO);
        assertThat(turn.report().sequence()).isEqualTo(SIZE.rows() / 2 + 1);
        assertThat(turn.report().balances())
                .as("one account has more entries than a step reads")
                .isZero();
        for (int i = 0; i < MAX_TURNS && turn.isUnderWay(); i++) {
            ledger.transfer(1_290, 1_010, 1);
            turn = turn(Duration.ZERO);
        }

        assertThat(turn.hasEnded()).isTrue();
        assertThat(turn.report().text()).contains("CLEAN", "900 balances of 300 accounts", "sequence 4900");
    }

    @Test
    void shouldRepeatAFullRunAfterADayAndNotAfterARestart() throws Exception {
        assertThat(turn(ScanRunner.UNLIMITED).hasEnded()).isTrue();
        ledger.requests.set(0);

        now = now.plus(Duration.ofHours(23));
        assertThat(turn(ScanRunner.UNLIMITED).hasEnded()).isFalse();
        assertThat(ledger.requests).hasValue(0);

        now = now.plus(Duration.ofHours(1));
        assertThat(turn(ScanRunner.UNLIMITED).hasEnded()).isTrue();
    }

    @Test
    void shouldFindDamageOnBothSidesOfEveryBoundary() throws Exception {
        ledger.execute("UPDATE entry_rows SET amount = amount + 1 WHERE account_id > 0 AND asset_id = 1");

        final Report report = run(true);

        assertThat(subjects(report))
                .filteredOn(each -> each.startsWith("event"))
                .hasSize(ACCOUNTS);
        assertThat(subjects(report))
                .filteredOn(each -> each.startsWith("account"))
                .hasSize(ACCOUNTS);
        assertThat(report.differenceCount()).isEqualTo(3 * ACCOUNTS);
    }

    @Test
    void shouldFindEveryBalanceOfATableThatWasLost() throws Exception {
        ledger.execute("DELETE FROM balances");

        assertThat(run(true).differences())
                .filteredOn(difference -> difference.text().contains("no row"))
                .hasSize(3 * ACCOUNTS);
    }

    @Test
    void shouldCompareAndCheckpointOnlyChangedBalances() throws Exception {
        assertThat(run(false).text()).contains("CLEAN", "of 300 accounts");
        ledger.execute("CREATE TABLE versions AS SELECT DISTINCT xmin::text AS id FROM reconciliation_checkpoints");
        ledger.transfer(1_200, 1_290, 5);

        assertThat(run(false).text()).as("two accounts and one window").contains("CLEAN", "of 52 accounts");
        assertThat(ledger.number(
                        "SELECT count(*) FROM reconciliation_checkpoints WHERE xmin::text NOT IN (TABLE versions)"))
                .isEqualTo(2);
    }

    @Test
    void shouldFindChangedAndLostRowsOfIdleAccountsInAQuickRun() throws Exception {
        run(false);
        ledger.execute("""
                DELETE FROM balances WHERE account_id = 1200 AND asset_id = 2;
                UPDATE balances SET available = 2 * available WHERE account_id = 1290 AND asset_id = 2""");

        assertThat(subjects(run(false))).containsExactlyInAnyOrder("account 1200 ETH", "account 1290 ETH");
    }

    @Test
    void shouldReachAndKeepReportingAnAccountThatChangedOnlyInTheStateMachine() {
        run(false);
        ledger.creditInStateOnly(1_160, 1);

        for (int i = 0; i < WINDOWS; i++) {
            run(false);
        }

        assertThat(subjects(run(false))).containsExactly("account 1160 BTC", "account 1160 BTC available");
    }

    @Test
    void shouldReportAnEventUntilItIsRepaired() throws Exception {
        ledger.execute("""
                INSERT INTO entry_rows VALUES (7, 5000, 1, now(), 1, 3, 1);
                INSERT INTO deposits VALUES ('d', 1000, 1, 1, 901, 0, now(), gen_random_uuid());
                UPDATE journal_position SET sequence = 901""");
        run(false);
        assertThat(subjects(run(false))).containsExactly("event 7 BTC", "deposit at event 901");

        ledger.execute("DELETE FROM entry_rows WHERE account_id = 5000; DELETE FROM deposits");
        assertThat(run(false).text()).contains("CLEAN");
    }

    @Test
    void shouldKeepAFullRunsDifferencesUntilAnotherHasFinishedWithoutThem() throws Exception {
        run(false);
        ledger.execute("UPDATE entry_rows SET amount = amount + 1 WHERE sequence = 898 AND entry = 1");
        final Report quick = run(false);
        assertThat(quick.isClean()).isTrue();
        quick.inherit(turn(ScanRunner.UNLIMITED).report());
        assertThat(subjects(quick)).containsExactly("event 898 BTC", "account 1299 BTC");

        ledger.execute("UPDATE entry_rows SET amount = amount - 1 WHERE sequence = 898 AND entry = 1");
        assertThat(subjects(turn(Duration.ZERO).report())).isEqualTo(subjects(quick));
        assertThat(turn(ScanRunner.UNLIMITED).report().text()).contains("CLEAN");
    }

    @Test
    void shouldRunTheOtherPartsWhileTheClusterFails() throws Exception {
        ledger.execute("UPDATE balances SET held = 1 WHERE account_id = 1100 AND asset_id = 3");
        cluster = cursor -> {
            throw new CommandFailedException(CommandFailure.UNAVAILABLE);
        };

        assertThat(run(false).text()).contains("is there a leader?", "total USD", "settlement has not started");
        assertThat(turn(ScanRunner.UNLIMITED).report().text()).contains("is there a leader?", "total USD");
    }

    @Test
    void shouldPostponeABacklogAndStillReachTheChains() {
        final Report first = reconciler().run(scope(false), Duration.ZERO, () -> {});

        assertThat(first.hasBacklog()).isTrue();
        assertThat(first.text()).contains("NOT FINISHED", "settlement has not started");
        assertThat(run(false).text()).contains("CLEAN", "900 balances");
    }

    @Test
    void shouldStartFromOpeningBalancesEvenIfHistoryIsArchivedDuringARun() throws Exception {
        ledger.execute("INSERT INTO deposits VALUES ('d', 1299, 3, 10000, 900, 0, now(), gen_random_uuid())");
        run(false);
        ledger.transfer(1_010, 1_290, 4_000);
        assertThat(turn(Duration.ZERO).isUnderWay()).isTrue();

        ledger.archive();
        ledger.transfer(1_290, 1_010, 3);

        assertThat(run(false).text()).contains("CLEAN");
        assertThat(turn(ScanRunner.UNLIMITED).report().text()).contains("CLEAN", "900 balances");
        ledger.execute("UPDATE opening_balances SET amount = 1 WHERE account_id = 1100 AND asset_id = 2");
        assertThat(subjects(run(true))).containsExactly("account 1100 ETH");
    }

    @Test
    void shouldCountATransferThatIsConfirmedBetweenTwoSlices() throws Exception {
        ledger.execute("""
                INSERT INTO settlement_control (chain, custody_wallets, clearing_wallets, node_height, last_trade_id)
                VALUES (1, 1, 1, 3, 0);
                INSERT INTO settlement_wallets VALUES (0, 'custody', 0, 'a', 'a', 0, 2999, 0);
                INSERT INTO settlement_transfers (transfer_id, batch_id, chain, recipient_wallet, amount, nonce, tx_id,
                  body, state, created_at)
                SELECT n, 1, 1, 0, 1, n, n, '', CASE n WHEN 2000 THEN 'pending' ELSE 'confirmed' END, now()
                FROM generate_series(1, 3000) n""");
        assertThat(run(true).text()).contains("CLEAN");
        now = Instant.now().plus(Duration.ofDays(2));
        turn(Duration.ZERO);

        ledger.execute("""
                UPDATE settlement_transfers SET state = 'confirmed' WHERE transfer_id = 2000;
                UPDATE settlement_wallets SET confirmed = 3000""");

        assertThat(turn(ScanRunner.UNLIMITED).report().text()).contains("CLEAN");
    }

    @Test
    void shouldWriteNothingForTheCommand() throws Exception {
        assertThat(reconciler().run(true, false).text()).contains("CLEAN");

        assertThat(ledger.number("SELECT count(*) FROM reconciliation_progress"))
                .isZero();
        assertThat(ledger.number("SELECT count(*) FROM reconciliation_checkpoints"))
                .isZero();
    }

    @Test
    void shouldCheckpointANetworksOldBlocksAndDiscardWrongCheckpoints() throws Exception {
        ledger.execute("""
                INSERT INTO network_scans VALUES ('ethereum', '', 1201);
                INSERT INTO network_flows (network, transaction_id, asset, block_height, reserve)
                SELECT 'ethereum', n, 'ETH', n, 1 FROM generate_series(1, 1200) n""");
        final NetworkHistory history = new NetworkHistory(scope(true), "ethereum", "ETH");
        history.checkpoint(() -> {});
        assertThat(ledger.number("SELECT max(block_height) FROM network_totals"))
                .isEqualTo(186);

        ledger.execute("UPDATE network_flows SET reserve = 2 WHERE block_height IN (100, 1100)");
        assertThat(reserve(history, false)).isEqualTo(1_201);
        assertThat(reserve(history, true)).isEqualTo(1_202);

        new FullRun(List.of(history), scope(true), () -> now, INTERVAL).turn(ScanRunner.UNLIMITED, () -> {});
        assertThat(ledger.number("SELECT max(block_height) FROM network_totals"))
                .isEqualTo(93);
        assertThat(reserve(history, false)).isEqualTo(1_202);
    }

    private long reserve(final NetworkHistory history, final boolean isExact) throws SQLException {
        return ledger.database
                .transact(connection -> history.totals(connection, 1_200, isExact))
                .reserve()
                .longValue();
    }

    private Report run(final boolean isFull) {
        return reconciler().run(scope(isFull), ScanRunner.UNLIMITED, () -> {});
    }

    private FullRun.Turn turn(final Duration length) throws InterruptedException {
        return new FullRun(reconciler().fullScans(scope(true)), scope(true), () -> now, INTERVAL)
                .turn(length, () -> {});
    }

    private Reconciler reconciler() {
        return new Reconciler(cluster, ledger.dataSource, null, List.of());
    }

    private RunScope scope(final boolean isFull) {
        return new RunScope(isFull, ledger.database, ledger.database, SIZE);
    }

    private static List<String> subjects(final Report report) {
        assertThat(report.problem()).isEmpty();
        return report.differences().stream().map(Difference::subject).distinct().toList();
    }
}
