package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.CustodyMode;
import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Restores records that are older than the chain, and checks that settlement resumes after an operator's adopt command.
 *
 * <p>Each test has a thread of its own. Adoption derives addresses in a parallel stream, which on one of JUnit's
 * workers would share its pool, and wait there behind other tests.
 */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
class AdoptionTest {
    private static final long FEE = 1_000;

    private FundsHarness harness;
    private ScriptedExchange exchange;

    @BeforeEach
    void launch() throws Exception {
        harness = new FundsHarness();
        exchange = harness.exchange();
        exchange.book(FIRST, 100 * DEC);
        exchange.book(FIRST + 1, 50 * DEC);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @ParameterizedTest
    @EnumSource(CustodyMode.class)
    void shouldResumeFromLastNightsRecords(final CustodyMode custody) throws Exception {
        start(custody);
        final String known = harness.depositAddress(FIRST + 2);
        harness.pay(known, 5 * DEC);
        final String early = harness.outsider();
        withdraw(FIRST, DEC, early);
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
        harness.backUpRecords();

        start(custody);
        final String handedOut = harness.depositAddress(FIRST + 3);
        harness.pay(handedOut, 7 * DEC);
        harness.pay(known, 3 * DEC);
        final String late = harness.outsider();
        withdraw(FIRST + 1, 2 * DEC, late);
        exchange.book(FIRST, -10 * DEC);
        exchange.book(FIRST + 1, 6 * DEC);
        exchange.book(ReservedAccounts.FIRST_SUB_ACCOUNT, 4 * DEC);
        harness.runUntil(
                "the day's work is done",
                () -> harness.isAtRest()
                        && harness.ledger(FIRST + 3) == 7 * DEC
                        && harness.ledger(FIRST + 2) == 8 * DEC);
        final long transfers = harness.number("SELECT last_value FROM settlement_transfer_ids");
        harness.crash();
        harness.restoreRecords();

        start(custody);
        awaitStop("older than the chain");
        harness.resume("SHOW");
        awaitStop("transfers on chain are not in the records");
        assertThat(harness.column("SELECT DISTINCT kind FROM settlement_adoptions ORDER BY 1"))
                .contains("payout", "sweep");
        harness.resume("ADOPT");
        harness.runUntil("at rest", harness::isAtRest);
        harness.assertChainEqualsLedger();
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'failed'"))
                .isZero();

        // The customer reuses a saved deposit address without requesting it again.
        harness.pay(handedOut, 4 * DEC);
        final String next = harness.outsider();
        final long id = withdraw(FIRST + 1, 3 * DEC, next);
        harness.runUntil("credited and paid", () -> harness.ledger(FIRST + 3) == 11 * DEC && isCompleted(id));
        harness.runUntil("at rest", harness::isAtRest);
        for (final String address : new String[] {early, late, next}) {
            assertThat(harness.received(address)).as(address).isEqualTo(1);
        }
        assertThat(harness.number("SELECT max(transfer_id) FROM settlement_transfers"))
                .isGreaterThanOrEqualTo(transfers);
        harness.assertChainEqualsLedger();
    }

    /** The records lack the deposit address, so the audit takes the sweep for a stranger's payment. */
    @Test
    void shouldCountASweepOnceThatTheAuditHasBookedAsAnExternalFlow() throws Exception {
        start(CustodyMode.POOLED);
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
        harness.backUpRecords();
        start(CustodyMode.POOLED);
        final String deposit = harness.depositAddress(FIRST);
        harness.pay(deposit, 5 * DEC);
        harness.runUntil(
                "credited and swept",
                () -> harness.isAtRest() && harness.ledger(FIRST) == 105 * DEC && harness.balance(deposit) == 0);
        harness.crash();
        harness.restoreRecords();
        final String flows = "SELECT count(*) FROM settlement_external_flows WHERE sender <> 'system'";

        start(CustodyMode.POOLED);
        harness.runUntil("the sweep is mistaken", () -> harness.number(flows) == 1);
        harness.execute("UPDATE settlement_control SET stopped_at = now(), stop_reason = 'test', resume = 'ADOPT',"
                + " resume_sequence = 0");
        harness.runUntil(
                "adopted and audited",
                () -> harness.number("SELECT count(*) FROM settlement_control"
                                + " WHERE stop_reason IS NULL AND NOT awaits_audit")
                        == 1);
        harness.runUntil("at rest", harness::isAtRest);

        assertThat(harness.number(flows)).isZero();
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldAdoptTransfersOnBothSidesOfTheScannedHeight() throws Exception {
        start(CustodyMode.POOLED);
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
        harness.backUpRecords();
        start(CustodyMode.POOLED);
        withdraw(FIRST, DEC, harness.outsider());
        harness.runUntil("at rest", harness::isAtRest);
        final long between = harness.number("SELECT max(block_height) + 1 FROM settlement_transfers");
        withdraw(FIRST + 1, DEC, harness.outsider());
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
        harness.restoreRecords();
        harness.execute(
                "DELETE FROM chain_scan; INSERT INTO chain_scan SELECT chain, " + between + " FROM settlement_control");

        start(CustodyMode.POOLED);
        awaitStop("older than the chain");
        harness.resume("SHOW");
        awaitStop("transfers on chain are not in the records");

        assertThat(harness.number("SELECT count(*) FROM settlement_adoptions WHERE kind = 'payout'"))
                .isEqualTo(2);
        harness.resume("ADOPT");
        harness.runUntil("at rest", harness::isAtRest);
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldAdoptAPayoutInABlockThatTheNodeDoesNotServe() throws Exception {
        start(CustodyMode.POOLED);
        harness.runUntil("at rest", harness::isAtRest);
        harness.backUpRecords();
        harness.node().faults().mining(false);
        final String address = harness.outsider();
        final long id = exchange.requestWithdrawal(FIRST, ScriptedExchange.DEC, DEC, FEE, address);
        harness.runUntil(
                "posted", () -> !harness.client().transactions(address).join().isEmpty());
        harness.crash();
        harness.payInMilliseconds(harness.outsider(), 1);
        harness.node().faults().mining(true);
        harness.restoreRecords();

        start(CustodyMode.POOLED);
        awaitStop("older than the chain");
        harness.runUntil("mined", () -> harness.balance(address) == DEC);
        harness.resume("ADOPT");
        harness.runUntil("completed", () -> isCompleted(id) && harness.isAtRest());

        assertThat(harness.received(address)).isEqualTo(1);
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldRestoreAReleasedDepositThatTheNodeNeverShows() throws Exception {
        start(CustodyMode.POOLED);
        final String address = harness.depositAddress(FIRST + 2);
        harness.runUntil("at rest", harness::isAtRest);
        harness.backUpRecords();
        harness.payInMilliseconds(address, 5 * DEC);
        harness.release(harness.awaitHeld(5 * DEC));
        harness.runUntil("swept", () -> harness.balance(address) == 0 && harness.isAtRest());
        harness.crash();
        harness.restoreRecords();

        start(CustodyMode.POOLED);
        awaitStop("older than the chain");
        harness.resume("ADOPT");
        harness.runUntil("at rest", harness::isAtRest);

        assertThat(harness.ledger(FIRST + 2)).isEqualTo(5 * DEC);
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldBuildTheRecordsFromNothingButTheChain() throws Exception {
        start(CustodyMode.POOLED);
        final String deposit = harness.depositAddress(FIRST + 2);
        harness.pay(deposit, 5 * DEC);
        final String address = harness.outsider();
        withdraw(FIRST, DEC, address);
        harness.runUntil("at rest", () -> harness.isAtRest() && harness.ledger(FIRST + 2) == 5 * DEC);
        harness.crash();
        harness.execute("TRUNCATE settlement_control, settlement_wallets, settlement_batches, settlement_transfers,"
                + " settlement_external_flows, deposit_addresses, chain_scan, chain_deposits, withdrawal_payouts;"
                + " ALTER SEQUENCE settlement_batch_ids RESTART; ALTER SEQUENCE settlement_transfer_ids RESTART");

        start(CustodyMode.POOLED);
        awaitStop("older than the chain");
        harness.resume("ADOPT");
        harness.runUntil("at rest", harness::isAtRest);
        harness.pay(deposit, DEC);
        final String next = harness.outsider();
        withdraw(FIRST, DEC, next);
        harness.runUntil("credited", () -> harness.ledger(FIRST + 2) == 6 * DEC);
        harness.runUntil("at rest", () -> harness.isAtRest() && harness.received(next) == 1);
        assertThat(harness.received(address)).isEqualTo(1);
        harness.assertChainEqualsLedger();
    }

    /** The chain has transfers that were sent only to trigger blocks, including one from a deposit address. */
    @Test
    void shouldAdoptTransfersThatTriggeredBlocks() throws Exception {
        final FundsContext patient = FundsHarness.fastFunds();
        patient.depositConfirmations = 3;

        harness.start(patient, FundsHarness.fastSettlement());
        final String deposit = harness.depositAddress(FIRST + 2);
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
        harness.backUpRecords();
        harness.start(patient, FundsHarness.fastSettlement());
        harness.pay(deposit, 5 * DEC);
        harness.runUntil(
                "credited and swept",
                () -> harness.isAtRest() && harness.ledger(FIRST + 2) == 5 * DEC && harness.balance(deposit) == 0);
        harness.crash();
        harness.restoreRecords();
        harness.start(patient, FundsHarness.fastSettlement());
        awaitStop("older than the chain");
        harness.resume("ADOPT");
        harness.runUntil("at rest", () -> harness.isAtRest() && harness.balance(deposit) == 0);
        assertThat(harness.number("SELECT count(*) FROM settlement_adoptions WHERE kind = 'block'"))
                .isPositive();
        harness.assertChainEqualsLedger();
    }

    /** The cluster was restored too, so a deposit is credited again and a payout remains to be debited. */
    @Test
    void shouldAdoptTransfersUnknownToARestoredExchange() throws Exception {
        start(CustodyMode.POOLED);
        final String deposit = harness.depositAddress(FIRST + 2);
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
        harness.backUpRecords();
        start(CustodyMode.POOLED);
        final String credited = harness.pay(deposit, 5 * DEC);
        final String address = harness.outsider();
        final long lost = withdraw(FIRST, 2 * DEC, address);
        harness.runUntil("at rest", () -> harness.isAtRest() && harness.ledger(FIRST + 2) == 5 * DEC);
        harness.crash();
        harness.restoreRecords();
        exchange.forgetDeposit(FIRST + 2, 5 * DEC, credited);
        exchange.forgetWithdrawal(FIRST, 2 * DEC, lost);

        // Disable development funding, which would mint any shortfall.
        final SettlementContext ctx = FundsHarness.fastSettlement();
        ctx.developmentFunding = false;
        harness.start(FundsHarness.fastFunds(), ctx);
        awaitStop("older than the chain");
        harness.resume("ADOPT");
        harness.runUntil("credited again", () -> harness.ledger(FIRST + 2) == 5 * DEC);
        assertThat(harness.text("SELECT subject || ' ' || amount FROM settlement_adoptions WHERE NOT is_booked"))
                .isEqualTo(lost + " " + 2 * DEC);
        exchange.book(FIRST, -2 * DEC);
        harness.runUntil("at rest", harness::isAtRest);
        assertThat(harness.received(address)).isEqualTo(1);
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldAdoptNothingThatItHasNotSigned() throws Exception {
        start(CustodyMode.POOLED);
        harness.runUntil("at rest", harness::isAtRest);
        harness.spendBehindTheBack(1, harness.outsider(), DEC);
        awaitStop("somebody else has its sender's key");
        harness.resume("ADOPT");
        awaitStop("treat the custody seed as stolen");
    }

    private void start(final CustodyMode custody) {
        final SettlementContext ctx = FundsHarness.fastSettlement();
        ctx.custodyMode = custody;
        harness.start(FundsHarness.fastFunds(), ctx);
    }

    private long withdraw(final long account, final long amount, final String address) {
        final long id = exchange.requestWithdrawal(account, ScriptedExchange.DEC, amount, FEE, address);
        harness.runUntil("paid", () -> isCompleted(id));
        return id;
    }

    private boolean isCompleted(final long withdrawal) {
        return harness.number("SELECT state FROM withdrawals WHERE withdrawal_id = " + withdrawal) == 2;
    }

    private void awaitStop(final String reason) {
        harness.runUntil(
                "stopped because of " + reason,
                () -> "STOPPED".equals(harness.health().get("state"))
                        && String.valueOf(harness.health().get("message")).contains(reason));
    }
}
