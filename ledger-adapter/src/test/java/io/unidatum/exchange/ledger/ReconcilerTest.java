package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.audit.reconciliation.Difference;
import io.unidatum.exchange.audit.reconciliation.Reconciler;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Starts with two funded accounts and one trade in PostgreSQL, and a fake state machine and node that agree with it.
 * Each test then introduces one discrepancy.
 */
class ReconcilerTest {
    private static final long SEQUENCE = 5;
    private static final int DEC = 1;
    private static final int USD = 2;
    private static final String CUSTODY = "DEC" + "1".repeat(40);
    private static final String CLEARING = "DEC" + "2".repeat(40);
    private static final String TX = "ab".repeat(32);
    private static final String FUNDING = "cd".repeat(32);
    private static final TestPostgres.Preparation ONE_TRADE = ReconcilerTest::fill;

    private final TestPostgres postgres = TestPostgres.shared();
    private final Map<String, Long> chain = new HashMap<>(Map.of(CUSTODY, 900L, CLEARING, 100L));
    private final Set<String> transactions = new HashSet<>(Set.of(TX, FUNDING));
    private List<BalancesPage> pages = List.of(
            page(1002, entry(1001, DEC, 600, 10), entry(1001, USD, 4_000, 0)),
            page(0, entry(1002, DEC, 390, 0), entry(1002, USD, 5_500, 500)));
    private String database;
    private HikariDataSource pool;
    private HttpServer node;
    private DecoinNodeClient client;

    @BeforeEach
    void start() throws IOException {
        database = postgres.createDatabase(ONE_TRADE);
        pool = postgres.dataSource(database, 4);
        node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 16);
        node.createContext("/balance/", this::balance);
        node.createContext("/block/", this::block);
        node.start();
        client = new DecoinNodeClient(
                URI.create("http://127.0.0.1:" + node.getAddress().getPort()), Duration.ofSeconds(5));
    }

    @AfterEach
    void stop() {
        pool.close();
        client.close();
        node.stop(0);
    }

    @Test
    void shouldFindNothingWhereEverythingAgrees() throws IOException {
        final Report report = complete();

        assertThat(report.text()).contains("CLEAN").contains("4 balances of 2 accounts");
        assertThat(Files.readString(Repository.file("docs/operators/reconciliation.md")))
                .contains(report.text().replaceFirst("\\d+ ms", "… ms"));
        assertThat(report.differences()).isEmpty();
        assertThat(report.exitCode()).isZero();
        assertThat(report.sequence()).isEqualTo(SEQUENCE);
    }

    @Test
    @Slow
    void shouldNoteTheMoneyOfAClosedAccount() throws SQLException {
        tamper("""
                INSERT INTO accounts (account_id, status, fee_tier, max_open_orders, max_orders_per_second, sequence,
                  created_at, updated_at, closed_at, closed_sequence)
                VALUES (1001, 1, 0, 0, 0, 1, now(), now(), NULL, NULL),
                  (1002, 3, 0, 0, 0, 1, now(), now(), now(), 1)""");

        final Report report = complete();

        assertThat(report.text())
                .contains("note: 1 closed account holds money", "note: closed account 1002 holds 0.00006 USD", "CLEAN")
                .doesNotContain("closed account 1001");
    }

    @Test
    @Slow
    void shouldReportAScaleOfDec() throws SQLException {
        tamper("UPDATE assets SET scale = 1000 WHERE name = 'DEC'");

        assertThat(complete().text()).contains("coins in one DEC", "expected 1, found 1000", "DIFFERENCES: 1");
    }

    @Test
    @Slow
    void shouldExplainTablesOfAnotherVersion() throws SQLException {
        tamper("ALTER TABLE balances RENAME COLUMN held TO blocked");

        final Report report = complete();

        assertThat(report.text()).contains("b.held does not exist", "start this version's ledger adapter first");
        assertThat(report.exitCode()).isEqualTo(2);
    }

    @Test
    void shouldFindABalanceRowThatWasChangedByOneUnit() throws SQLException {
        tamper("UPDATE balances SET available = available + 1 WHERE account_id = 1002 AND asset_id = 2");

        final Report report = complete();

        assertFound(report, "account 1002 USD", 6_000, 6_001);
        assertFound(report, "total USD", 10_000, 10_001);
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.text()).contains("difference 0.00000001");
    }

    @Test
    @Slow
    void shouldFindAHeldAmountThatDiffersFromTheStateMachine() throws SQLException {
        tamper("UPDATE balances SET available = 610, held = 0 WHERE account_id = 1001 AND asset_id = 1");

        assertFound(complete(), "account 1001 DEC available", 600, 610);
    }

    @Test
    void shouldFindALostEntry() throws SQLException {
        tamper("DELETE FROM entry_rows WHERE sequence = 5 AND entry = 1");

        final Report report = complete();

        assertFound(report, "account 1001 DEC", 610, 600);
        assertFound(report, "event 5 DEC", 0, -10);
    }

    @Test
    @Slow
    void shouldFindADuplicatedEntry() throws SQLException {
        tamper("INSERT INTO entry_rows SELECT sequence, account_id, amount, booked_at, asset_id, 9, kind"
                + " FROM ledger_entries WHERE sequence = 2 AND entry = 1");

        final Report report = complete();

        assertFound(report, "account 1002 DEC", 390, 790);
        assertFound(report, "event 2 DEC", 0, 400);
    }

    @Test
    @Slow
    void shouldFindALostEventAlthoughTheRestSumsToZero() throws SQLException {
        tamper("DELETE FROM entry_rows WHERE sequence = 5");

        final Report report = complete();

        assertFound(report, "account 1001 DEC", 610, 600);
        assertFound(report, "account 1002 USD", 6_000, 5_000);
    }

    @Test
    @Slow
    void shouldFindABalanceThatOnlyOneSideHas() throws SQLException {
        tamper("INSERT INTO balances VALUES (1003, 1, 7, 0, 4)");
        pages = List.of(page(
                0,
                entry(1001, DEC, 600, 10),
                entry(1001, USD, 4_000, 0),
                entry(1002, DEC, 390, 0),
                entry(1002, USD, 5_500, 500),
                entry(1004, USD, 9, 0)));

        final Report report = complete();

        assertFound(report, "account 1003 DEC", 0, 7);
        assertFound(report, "account 1004 USD", 9, 0);
    }

    @Test
    void shouldFindATransferThatIsMissingInTheRecords() throws SQLException {
        tamper("DELETE FROM settlement_transfers WHERE transfer_id = 2");

        final Report report = complete();

        assertFound(report, "wallet custody 0", 850, 900);
        assertFound(report, "wallet clearing 0", 150, 100);
    }

    @Test
    @Slow
    void shouldFindATransferThatTheNodeDoesNotHave() {
        transactions.remove(TX);

        assertThat(complete().differences()).extracting(Difference::subject).containsExactly("transfer " + TX);
    }

    @Test
    @Slow
    void shouldFindAWalletThatHoldsLessOnTheChain() {
        chain.put(CUSTODY, 899L);

        assertFound(complete(), "wallet custody 0 " + CUSTODY, 900, 899);
    }

    @Test
    void shouldFindThatTheWalletsHoldLessThanTheLedger() throws SQLException {
        tamper("UPDATE settlement_wallets SET confirmed = 890 WHERE wallet_id = 0");
        chain.put(CUSTODY, 890L);

        assertFound(complete(), "total DEC", 1_000, 990);
    }

    @Test
    @Slow
    void shouldAllowForTransfersInFlight() throws SQLException {
        tamper("UPDATE settlement_transfers SET state = 'pending' WHERE transfer_id = 2;"
                + " UPDATE settlement_wallets SET confirmed = 850 WHERE wallet_id = 0;"
                + " UPDATE settlement_wallets SET confirmed = 150 WHERE wallet_id = 1000");
        assertThat(complete().text()).contains("CLEAN");

        chain.put(CUSTODY, 850L);
        assertThat(complete().text()).contains("CLEAN");
        chain.put(CUSTODY, 849L);
        assertFound(complete(), "wallet custody 0 " + CUSTODY, 850, 849);
    }

    @Test
    @Slow
    void shouldSumOnlyEntriesAfterTheCheckpointsOfACleanRun() throws SQLException {
        assertThat(new Reconciler(this::page, pool, client, List.of())
                        .run(true, true)
                        .isClean())
                .isTrue();
        assertThat(postgres.query(
                        database,
                        "SELECT account_id, asset_id, sequence, amount FROM reconciliation_checkpoints"
                                + " WHERE account_id <> -2 AND account_id <> -3 ORDER BY 1, 2"))
                .containsExactly(
                        "-1|1|5|-1000",
                        "-1|2|5|-10000",
                        "1001|1|5|610",
                        "1001|2|5|4000",
                        "1002|1|5|390",
                        "1002|2|5|6000");
        // Add a trade after the checkpoints, and corrupt data before them.
        tamper("INSERT INTO entry_rows VALUES (7, 1001, -5, '2026-11-22 12:01:00Z', 1, 0, 1),"
                + " (7, 1002, 5, '2026-11-22 12:01:00Z', 1, 1, 1);"
                + " UPDATE balances SET held = 5, sequence = 7 WHERE account_id = 1001 AND asset_id = 1;"
                + " UPDATE balances SET available = 395, sequence = 7 WHERE account_id = 1002 AND asset_id = 1;"
                + " UPDATE journal_position SET sequence = 7;"
                + " UPDATE entry_rows SET amount = 601 WHERE sequence = 1 AND entry = 1");

        final Report quick = new Reconciler(this::page, pool, client, List.of()).run(false, false);
        assertThat(quick.text()).as("the state machine's page is of event 5").contains("CLEAN");

        assertFound(complete(), "event 1 DEC", 0, 1);
        tamper("UPDATE entry_rows SET amount = 6 WHERE sequence = 7 AND entry = 1");
        assertFound(
                new Reconciler(this::page, pool, client, List.of()).run(false, false), "account 1002 DEC", 396, 395);
    }

    @Test
    @Slow
    void shouldReportWhyARunCouldNotFinish() {
        node.stop(0);

        final Report report = complete();

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(report.text()).contains("NOT FINISHED: the DeCoin node does not answer");
        assertThat(report.balances()).isEqualTo(4);
    }

    private static void fill(final TestPostgres postgres, final String database) throws SQLException {
        postgres.execute(database, """
                SELECT ensure_partitions('2026-11-22 12:00:00Z');
                INSERT INTO assets VALUES (1, 'DEC', 1, now()), (2, 'USD', 1, now());
                INSERT INTO journal_position (consumer, sequence, position, chain_hash, frame_sequence, frame_position,
                  frame_chain_hash) VALUES ('ledger', 5, 0, 0, 0, 0, 0);
                INSERT INTO entry_rows (sequence, entry, account_id, asset_id, amount, kind, booked_at)
                SELECT s, e, account, asset, amount, kind, timestamptz '2026-11-22 12:00:00Z' FROM (VALUES
                  (1, 0, -1, 1, -600, 3), (1, 1, 1001, 1, 600, 3),
                  (2, 0, -1, 1, -400, 3), (2, 1, 1002, 1, 400, 3),
                  (3, 0, -1, 2, -10000, 3), (3, 1, 1001, 2, 5000, 3), (3, 2, 1002, 2, 5000, 3),
                  (5, 0, 1002, 1, -10, 1), (5, 1, 1001, 1, 10, 1),
                  (5, 2, 1001, 2, -1000, 1), (5, 3, 1002, 2, 1000, 1)) v (s, e, account, asset, amount, kind);
                INSERT INTO balances VALUES (1001, 1, 600, 10, 5), (1001, 2, 4000, 0, 5), (1002, 1, 390, 0, 5),
                  (1002, 2, 5500, 500, 5);
                INSERT INTO instruments (instrument_id, symbol, base_asset, quote_asset, tick_size, lot_size,
                  max_order_quantity, protection_band, status, sequence, created_at, updated_at)
                VALUES (1, 'DEC/USD', 1, 2, 1, 1, 99, 1, 1, 1, now(), now());
                INSERT INTO early_orders (order_id, account_id, instrument_id, price, quantity, filled_quantity,
                  filled_notional, fee, accepted_sequence, last_sequence, created_at, updated_at, actor, maker_rate,
                  taker_rate, flags, side, order_type, time_in_force, self_trade_prevention, status, request_id)
                SELECT n, 1000 + n, 1, 1, 10, 0, 0, 0, 4, 4, now(), now(), 0, 0, 0, 0, 3 - n, 1, 1, 1, 1,
                  gen_random_uuid() FROM generate_series(1, 2) n;
                INSERT INTO settlement_control (chain, custody_wallets, clearing_wallets, node_height, last_trade_id)
                  VALUES (1, 1, 1, 3, 0);
                INSERT INTO settlement_wallets (wallet_id, kind, kind_index, key_path, address, next_nonce, confirmed,
                  target) VALUES (0, 'custody', 0, 'a', '%s', 0, 900, 900),
                  (1000, 'clearing', 0, 'b', '%s', 1, 100, 100);
                INSERT INTO settlement_batches (batch_id, chain, journal_sequence, after_trade_id, last_trade_id,
                  trades, transfers, amount, state, created_at) VALUES (1, 1, 5, 0, 1, 1, 1, 50, 'confirmed', now());
                INSERT INTO settlement_transfers (transfer_id, batch_id, chain, sender_wallet, recipient_wallet, amount,
                  nonce, tx_id, body, state, block_height, created_at) VALUES
                  (1, 1, 1, NULL, 1000, 150, 0, '%s', '', 'confirmed', 1, now()),
                  (2, 1, 1, 1000, 0, 50, 0, '%s', '', 'confirmed', 2, now());
                INSERT INTO settlement_external_flows (chain, tx_id, wallet_id, sender, amount, block_height)
                  VALUES (1, 'x', 0, 's', 850, 1);
                """.formatted(CUSTODY, CLEARING, FUNDING, TX));
    }

    private Report complete() {
        return new Reconciler(this::page, pool, client, List.of()).run(true, false);
    }

    private BalancesPage page(final long cursor) {
        return pages.get(cursor == 0 ? 0 : 1);
    }

    private void tamper(final String sql) throws SQLException {
        postgres.execute(database, "SET session_replication_role = replica; " + sql);
    }

    private static void assertFound(final Report report, final String subject, final long expected, final long found) {
        assertThat(report.differences()).as(report.text()).anySatisfy(difference -> {
            assertThat(difference.subject()).isEqualTo(subject);
            assertThat(difference.expected()).isEqualByComparingTo(BigDecimal.valueOf(expected));
            assertThat(difference.found()).isEqualByComparingTo(BigDecimal.valueOf(found));
        });
        assertThat(report.exitCode()).isEqualTo(1);
    }

    private static BalancesPage page(final long next, final BalancesPage.Entry... entries) {
        return new BalancesPage(SEQUENCE, 1, next, List.of(entries));
    }

    private static BalancesPage.Entry entry(
            final long account, final int asset, final long available, final long held) {
        return new BalancesPage.Entry(account, asset, available, held);
    }

    private void balance(final HttpExchange exchange) throws IOException {
        final String address = exchange.getRequestURI().getPath().substring("/balance/".length());
        answer(exchange, 200, "{\"balance\":" + chain.getOrDefault(address, 0L) + ".0}");
    }

    /** Serves a block of the fake node. The first block funds the wallets, and the second settles the trade. */
    private void block(final HttpExchange exchange) throws IOException {
        final String height = exchange.getRequestURI().getPath().substring("/block/".length());
        final String id = height.equals("1") ? FUNDING : TX;
        final String entry = "{\"transaction_id\":\"" + id + "\",\"recipient\":\"" + CUSTODY + "\",\"amount\":1}";
        answer(
                exchange,
                200,
                "{\"index\":" + height + ",\"hash\":\"" + id + "\",\"transactions\":["
                        + (transactions.contains(id) ? entry : "") + "]}");
    }

    private static void answer(final HttpExchange exchange, final int status, final String body) throws IOException {
        final byte[] bytes = body.getBytes(StandardCharsets.US_ASCII);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
