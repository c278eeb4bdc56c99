package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests settlement without faults. */
@Execution(ExecutionMode.CONCURRENT)
class SettlementTest {
    private static final long DEC = SettlementHarness.DEC;

    private SettlementHarness harness;

    @BeforeEach
    void launch() throws Exception {
        harness = new SettlementHarness(SettlementHarness.fastNode());
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void shouldBringCustodyWalletsToTheLedger() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilMessage("settling");
        for (int account = 1_001; account <= 1_020; account++) {
            harness.deposit(account, 1_000_000 * DEC);
        }
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        harness.trade(1_001, 1_002, 5 * DEC);
        harness.trade(1_003, 1_002, 1);
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers WHERE sender_wallet IS NOT NULL"))
                .isBetween(1L, 4L);
        assertThat(harness.health()).containsEntry("status", "UP").containsEntry("shortage", 0L);
    }

    @Test
    void shouldNetManyTradesIntoFewTransfersUnderOneRoot() throws Exception {
        for (int account = 1_001; account <= 1_040; account++) {
            harness.deposit(account, 1_000 * DEC);
        }
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        final Random random = new Random(7);
        final TradeMerkleTree tree = new TradeMerkleTree();
        harness.holdLedger();
        for (int i = 0; i < 500; i++) {
            harness.trade(1_001 + random.nextInt(40), 1_001 + random.nextInt(40), 1 + random.nextInt(1_000));
        }
        harness.releaseLedger();
        try (Connection connection = harness.dataSource().getConnection()) {
            LedgerReader.trades(connection, 0, Long.MAX_VALUE, (id, text, timeMs) -> tree.add(text));
        }
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(harness.number("SELECT trades FROM settlement_batches ORDER BY batch_id DESC LIMIT 1"))
                .isEqualTo(500);
        assertThat(harness.number("SELECT transfers FROM settlement_batches ORDER BY batch_id DESC LIMIT 1"))
                .isBetween(1L, 7L);
        final String root = harness.text(
                "SELECT encode(merkle_root, 'hex') FROM settlement_batches" + " ORDER BY batch_id DESC LIMIT 1");
        assertThat(root).isEqualTo(HexFormat.of().formatHex(tree.root()));
        assertThat(harness.text("SELECT body FROM settlement_transfers ORDER BY transfer_id DESC LIMIT 1"))
                .contains("\"root\": \"" + root + "\"");
        assertThat(harness.text("SELECT state FROM settlement_batches ORDER BY batch_id DESC LIMIT 1"))
                .isEqualTo("confirmed");
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers WHERE state <> 'confirmed'"
                        + " OR accepted_at IS NULL OR confirmed_at IS NULL OR block_height IS NULL"))
                .isZero();
    }

    @Test
    @Slow
    void shouldSearchTheTradesOfOtherMarketsOnlyOnce() throws Exception {
        harness.deposit(1_001, 10);
        harness.trade(1_001, 1_002, 1);
        harness.tradeBitcoin(5_000);
        harness.execute("ANALYZE trades");
        // Settlement's lock takes one connection, so its windows and the counting share the other.
        try (HikariDataSource pool = TestPostgres.shared().dataSource(harness.text("SELECT current_database()"), 2)) {
            harness.startAgent(SettlementHarness.fastContext(), pool);
            harness.stopFollower();
            harness.runUntilSettled();
            final long before = tradesRead(pool);
            for (int window = 0; window < 10; window++) {
                harness.tradeBitcoin(10);
                harness.runUntilSettled();
            }
            assertThat(tradesRead(pool) - before).isBetween(1L, 1_000L);

            harness.trade(1_001, 1_002, 2);
            harness.runUntilSettled();
            harness.assertChainEqualsLedger();
            assertThat(harness.column("SELECT concat_ws(' ', after_trade_id, last_trade_id, trades)"
                            + " FROM settlement_batches WHERE trades > 0 ORDER BY batch_id"))
                    .containsExactly("0 1 1", "1 5102 1");
        }
    }

    private static long tradesRead(final HikariDataSource pool) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            Sql.execute(connection, "SELECT pg_stat_force_next_flush()");
            return Sql.number(
                    connection,
                    "SELECT sum(pg_stat_get_tuples_returned(oid))::bigint FROM pg_class WHERE relname LIKE 'trades%'");
        }
    }

    @Test
    @Slow
    void shouldCoverTradesThatNetOutWithoutAnyTransfer() throws Exception {
        harness.deposit(1_001, 10);
        harness.deposit(1_009, 10);
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.trade(1_001, 1_009, 3);
        harness.runUntilSettled();
        assertThat(harness.number("SELECT count(*) FROM settlement_batches WHERE trades = 1 AND transfers = 0"
                        + " AND state = 'confirmed' AND merkle_root IS NOT NULL"))
                .isEqualTo(1);
    }

    @Test
    @Slow
    void shouldLeaveSurplusWithClearingAndKeepItsFloat() throws Exception {
        harness.deposit(3, 1_000);
        harness.deposit(1_001, 500);
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        assertThat(clearingOnChain()).isEqualTo(1_000);
        harness.deposit(1_001, -200);
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(clearingOnChain()).isEqualTo(1_200);
    }

    @Test
    @Slow
    void shouldBridgeByClearingWhileFundsAreNotConfirmed() throws Exception {
        harness.deposit(3, 1_000);
        harness.deposit(1_000, 500);
        final SettlementContext ctx = SettlementHarness.fastContext();
        // Mining is suspended in this test, and no transfer may be considered stuck meanwhile.
        ctx.stuckAfterMs = 60_000;
        harness.startAgent(ctx);
        harness.runUntilSettled();
        harness.node().faults().mining(false);
        harness.trade(1_000, 1_001, 400);
        harness.runUntil("the first transfer is pending", () -> pending() == 1);
        harness.trade(1_001, 1_002, 400);
        harness.runUntil("two clearing wallets bridge", () -> pending() == 3);
        assertThat(harness.number("SELECT sum(amount) FROM settlement_transfers WHERE state = 'pending'"
                        + " AND sender_wallet >= 1000 AND recipient_wallet = 2"))
                .isEqualTo(400);
        harness.node().faults().mining(true);
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(clearingOnChain()).isEqualTo(1_000);
    }

    @Test
    @Slow
    void shouldSettleBalancesThatTheNodeRounds() throws Exception {
        harness.deposit(1_000, 123_456_789_123_456_789L);
        harness.deposit(1_001, 1);
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.trade(1_000, 1_001, 123_456_789_123_456_789L);
        harness.runUntilSettled();
        harness.crash();
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.runUntilMessage("settling");
        assertThat(harness.balance(harness.address(1))).isNotEqualTo(123_456_789_123_456_790L);
    }

    @Test
    @Slow
    void shouldReportAShortageAndCountTheTopUpOnce() throws Exception {
        harness.deposit(1_001, 700);
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.developmentFunding = false;
        harness.startAgent(ctx);
        harness.runUntilMessage("0.000007 DEC less than the ledger: send this amount to DEC");
        assertThat(harness.health()).containsEntry("status", "DEGRADED").containsEntry("shortage", 700L);
        harness.payFromOutside(harness.address(WalletLayout.FIRST_CLEARING), 1_000);
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(harness.health()).containsEntry("status", "UP");
        assertThat(harness.number("SELECT count(*) FROM settlement_external_flows WHERE amount = 1000"))
                .isEqualTo(1);
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers WHERE sender_wallet IS NULL"))
                .isZero();
    }

    @Test
    @Slow
    void shouldRefuseAnotherSeedAndOtherNumbersOfWallets() {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilMessage("settling");
        harness.crash();
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.signer = new TransferSigner(MasterSeed.of(new byte[16]));
        harness.startAgent(ctx);
        harness.runUntilMessage("set CUSTODY_SEED_FILE to the right file");
        harness.crash();
        final SettlementContext settlementContext = SettlementHarness.fastContext();
        settlementContext.custodyWallets = 9;
        harness.startAgent(settlementContext);
        harness.runUntilMessage("CUSTODY_WALLETS=8");
    }

    @Test
    @Slow
    void shouldLetOneAdapterSettleAtATime() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilMessage("settling");
        final SettlementAgent first = harness.agent();
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilMessage("another ledger adapter");
        first.onClose();
        harness.deposit(1_001, 5);
        harness.runUntilSettled();
    }

    private long clearingOnChain() {
        long total = 0;
        for (int i = 0; i < 4; i++) {
            total += harness.client()
                    .balance(harness.address(WalletLayout.FIRST_CLEARING + i))
                    .join();
        }
        return total;
    }

    private long pending() {
        return harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'pending'");
    }
}
