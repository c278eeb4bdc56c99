package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.devnet.DevnetFaults.Fault;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests settlement with a node that is down, slow, jammed or inconsistent with the records. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class SettlementNodeTest {
    @TempDir
    Path folder;

    private SettlementHarness harness;

    @BeforeEach
    void launch() throws Exception {
        harness = new SettlementHarness(SettlementHarness.fastNode());
        harness.deposit(1_000, 1_000);
        harness.deposit(1_001, 1_000);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void shouldWaitForANodeThatIsGoneAndContinueWhenItIsBack() throws Exception {
        harness.close();
        final DecoinDevnetContext ctx = SettlementHarness.fastNode();
        ctx.dataFile = folder.resolve("chain");
        harness = new SettlementHarness(ctx);
        harness.deposit(1_000, 1_000);
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.node().close();
        harness.trade(1_000, 1_001, 100);
        harness.runUntilMessage(
                "settlement waits, trading continues: " + harness.node().url());
        assertThat(harness.health()).containsEntry("status", "DOWN").containsEntry("state", "WAITING");
        harness.startNode();
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(harness.health()).containsEntry("status", "UP");
    }

    @Test
    void shouldGrowItsWindowsWhileTheNodeIsSlow() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.node().faults().responseDelayMs(150);
        final long before = harness.number("SELECT count(*) FROM settlement_batches WHERE transfers > 0");
        final long startNs = System.nanoTime();
        int trades = 0;
        while (trades <= 20 || System.nanoTime() - startNs < 2_000_000_000L) {
            harness.trade(1_000 + trades % 2, 1_001 - trades % 2, 1 + trades % 3);
            trades++;
            harness.agent().doWork();
        }
        final long elapsedMs = (System.nanoTime() - startNs) / 1_000_000;
        final long windows = harness.number("SELECT count(*) FROM settlement_batches WHERE transfers > 0") - before;
        // Each non-empty window waits for at least one response from the slow node, which limits the number of windows.
        assertThat(windows).isBetween(1L, elapsedMs / 150 + 1);
        // The agent does not block on the node, so it never opens a window and posts it in the same step.
        assertThat(windows).isLessThanOrEqualTo(trades / 2 + 1);
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldStopOnARestartedChainAndStartOverOnCommand() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.trade(1_000, 1_001, 100);
        harness.runUntilSettled();
        harness.node().close();
        harness.startNode();
        harness.runUntilMessage("height went back");
        assertThat(harness.health()).containsEntry("status", "DOWN").containsEntry("state", "STOPPED");
        harness.trade(1_000, 1_001, 100);
        assertThat(harness.text("SELECT stop_reason FROM settlement_control")).contains("height went back");

        harness.crash();
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilMessage("settlement has stopped");
        resume("CONTINUE");
        harness.runUntilMessage("CONTINUE is not possible");
        assertThat(harness.client().transactions(harness.address(0)).join()).isEmpty();

        resume("NEW_CHAIN");
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(harness.number("SELECT chain FROM settlement_control")).isEqualTo(2);
        assertThat(harness.number("SELECT min(nonce) FROM settlement_transfers WHERE chain = 2"))
                .isPositive();
    }

    @Test
    void shouldStopOnAShorterChainEvenIfItIsSeenOnlyAtTheNextStart() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.crash();
        harness.node().close();
        harness.startNode();
        harness.trade(1_000, 1_001, 100);
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilMessage("settlement has stopped");
        assertThat(harness.client().transactions(harness.address(0)).join()).isEmpty();
    }

    @Test
    void shouldStopWhenAcceptedTransfersAreLostAndRepostThemOnCommand() throws Exception {
        harness.close();
        harness = new SettlementHarness(SettlementHarness.fastNode());
        harness.deposit(1_000, 1_000);
        harness.node().faults().mining(false);
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntil(
                "funding is pending",
                () -> harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'pending'") == 1);
        harness.node().close();
        harness.startNode();
        harness.runUntilMessage("lost what it had accepted");
        resume("CONTINUE");
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers")).isEqualTo(1);
    }

    @Test
    void shouldNotMistakeTheOldChainForANewOne() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.execute("UPDATE settlement_control SET stopped_at = now(), stop_reason = 'a drill'");
        harness.runUntilMessage("a drill");
        resume("NEW_CHAIN");
        harness.runUntilMessage("NEW_CHAIN is not possible");
        harness.trade(1_000, 1_001, 1);
        resume("CONTINUE");
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldStopOnAnUnauthorisedSpend() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.spendBehindTheBack(new KeyPath(KeyPath.Branch.CUSTODY, 0), harness.address(1), 10, 500);
        harness.runUntilMessage("settlement has stopped");
        assertThat(harness.health()).containsEntry("state", "STOPPED");
        assertThat(String.valueOf(harness.health().get("message"))).contains("is not in the records");
    }

    /**
     * PostgreSQL fails over to a replica that lacks the last commit, while the wallet's previous transfer is pending.
     */
    @Test
    void shouldStopWhenTheRecordsLackATransferBehindOneThatIsPending() throws Exception {
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.stuckAfterMs = 60_000;
        harness.startAgent(ctx);
        harness.runUntilSettled();
        harness.node().faults().mining(false);
        for (int pending = 1; pending <= 2; pending++) {
            final int expected = pending;
            harness.trade(1_000, 1_001, 100);
            harness.runUntil(
                    "transfers are accepted",
                    () -> harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'pending'")
                            == expected);
        }
        harness.crash();
        final int sent =
                harness.client().transactions(harness.address(0)).join().size();
        harness.execute("DELETE FROM settlement_transfers WHERE state = 'pending'"
                + " AND transfer_id = (SELECT max(transfer_id) FROM settlement_transfers)");
        harness.execute("DELETE FROM settlement_batches b WHERE transfers > 0"
                + " AND NOT EXISTS (SELECT FROM settlement_transfers t WHERE t.batch_id = b.batch_id)");
        harness.execute("UPDATE settlement_wallets SET next_nonce = next_nonce - 1 WHERE wallet_id = 0");
        harness.execute("UPDATE settlement_control SET last_trade_id = last_trade_id - 1");

        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilMessage("settlement has stopped");
        assertThat(harness.health()).containsEntry("state", "STOPPED");
        assertThat(String.valueOf(harness.health().get("message"))).contains("is not in the records");
        assertThat(harness.client().transactions(harness.address(0)).join()).hasSize(sent);
    }

    @Test
    void shouldReportAJammedNodeAndAddLittleToIt() throws Exception {
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.maxPending = 4;
        harness.startAgent(ctx);
        harness.runUntilSettled();
        harness.node().faults().jam();
        for (int i = 0; i < 10; i++) {
            harness.trade(1_000, 1_001, 1);
            harness.trade(1_001, 1_000, 2);
            harness.runUntil("a window", () -> harness.agent().doWork() > 0);
        }
        harness.runUntilMessage("pending for more than");
        assertThat(harness.health()).containsEntry("status", "DEGRADED");
        assertThat((Integer) harness.health().get("pendingTransfers")).isBetween(1, 4);
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'stuck'"
                        + " AND stuck_at IS NOT NULL"))
                .isPositive();
    }

    @Test
    void shouldCopeWithReadsThatFail() throws Exception {
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.requestTimeoutMs = 100;
        harness.startAgent(ctx);
        harness.runUntilSettled();
        harness.trade(1_000, 1_001, 1);
        for (final Fault fault : new Fault[] {Fault.ANSWER_500, Fault.HANG}) {
            harness.node().faults().reads(fault);
            harness.runUntilMessage("settlement waits");
            harness.node().faults().reads(Fault.NONE);
            harness.runUntilMessage("settling");
        }
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldReportAStopWhileThereIsDecButNoNodeIsNamed() {
        try (MissingNodeWatch watch = new MissingNodeWatch();
                Metrics metrics = new Metrics("ledger")) {
            watch.measure(metrics);
            assertThat(watch.health().status()).isEqualTo(HealthStatus.UNKNOWN);

            watch.poll(harness.dataSource());
            assertThat(watch.health().status()).isEqualTo(HealthStatus.DOWN);
            assertThat(watch.health().diagnosis().message()).contains("DECOIN_NODE_URL is not set");
            assertThat(metrics.scrape()).contains("state=\"STOPPED\"} 1.0");

            harness.execute("UPDATE balances SET available = 0");
            watch.poll(harness.dataSource());
            assertThat(watch.health().status()).isEqualTo(HealthStatus.NOT_CONFIGURED);
        }
    }

    @Test
    void shouldReportMissingSettingsBeforeItStarts() {
        assertThatThrownBy(() -> new Settlement(new SettlementContext())).hasMessageContaining("CUSTODY_SEED_FILE");
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.blockCap = 0L;
        assertThatThrownBy(() -> new Settlement(ctx)).hasMessageContaining("blockCap");
        final SettlementContext settlementContext = SettlementHarness.fastContext();
        settlementContext.signer = null;
        settlementContext.seedFile = folder.resolve("none");
        harness.startAgent(settlementContext);
        harness.runUntilMessage("none");
    }

    @Test
    void shouldRunOnItsOwnThread() throws Exception {
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.nodeUrl = URI.create(harness.node().url());
        final Settlement settlement = new Settlement(ctx);
        settlement.start(harness.dataSource());
        await().atMost(Duration.ofSeconds(30))
                .until(() -> Long.valueOf(0).equals(settlement.health().toMap().get("custodyDifference"))
                        && Long.valueOf(5).equals(settlement.health().toMap().get("journalSequence")));
        settlement.close();
    }

    private void resume(final String how) throws Exception {
        harness.execute("UPDATE settlement_control SET resume = '" + how + "'");
    }
}
