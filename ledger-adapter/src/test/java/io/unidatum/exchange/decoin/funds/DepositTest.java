package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.devnet.DevnetFaults.Fault;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the detection, crediting and sweeping of deposits. */
@Execution(ExecutionMode.CONCURRENT)
class DepositTest {
    private FundsHarness harness;

    @BeforeEach
    void launch() throws Exception {
        harness = new FundsHarness();
        harness.exchange().book(FIRST, 100 * DEC);
        harness.exchange().book(FIRST + 1, 50 * DEC);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void shouldCreditADepositOnceAndSweepItIntoTheCustodyWallet() throws Exception {
        harness.start();
        final String address = harness.depositAddress(FIRST);
        final String id = harness.pay(address, 10 * DEC);
        runUntilCredited(1);
        harness.runUntil("swept", () -> harness.isAtRest() && harness.balance(address) == 0);
        assertThat(harness.ledger(FIRST)).isEqualTo(110 * DEC);
        assertThat(harness.text("SELECT account_id || ' ' || amount || ' ' || (credited_sequence IS NOT NULL) FROM"
                        + " chain_deposits WHERE tx_id = '" + id + "'"))
                .isEqualTo(FIRST + " " + 10 * DEC + " true");
        assertThat(harness.exchange().deposits()).isEqualTo(1);
        harness.assertChainEqualsLedger();
        assertThat(minted()).as("nothing is made for what came from outside").isEqualTo(150 * DEC);
    }

    @Test
    @Slow
    void shouldCreditEachOfManyDepositsOfOneAddress() throws Exception {
        harness.start();
        final String address = harness.depositAddress(FIRST);
        for (int i = 1; i <= 20; i++) {
            harness.pay(address, i);
        }
        harness.pay(harness.depositAddress(FIRST + 2), 7 * DEC);
        runUntilCredited(21);
        harness.runUntil(
                "at rest",
                () -> harness.isAtRest()
                        && harness.number("SELECT confirmed FROM settlement_wallets WHERE wallet_id = -1003") == 0);
        assertThat(harness.ledger(FIRST)).isEqualTo(100 * DEC + 210);
        assertThat(harness.ledger(FIRST + 2)).isEqualTo(7 * DEC);
        assertThat(harness.balance(address)).as("below the minimum stays").isEqualTo(210);
        harness.assertChainEqualsLedger();
    }

    /** PostgreSQL fails over to a replica that lacks the last commits. */
    @Test
    @Slow
    void shouldNotMistakeAnUnrecordedSweepForForeignFunds() throws Exception {
        harness.start();
        harness.pay(harness.depositAddress(FIRST), 10 * DEC);
        runUntilCredited(1);
        final String swept = "SELECT count(*) FROM settlement_transfers WHERE kind = 'sweep' AND state = 'confirmed'";
        harness.runUntil("swept", () -> harness.isAtRest() && harness.number(swept) == 1);
        harness.crash();
        harness.execute("UPDATE settlement_wallets w SET confirmed = confirmed - t.amount FROM settlement_transfers t"
                + " WHERE t.kind = 'sweep' AND w.wallet_id = t.recipient_wallet");
        harness.execute("UPDATE settlement_wallets w SET confirmed = t.amount, next_nonce = t.nonce"
                + " FROM settlement_transfers t WHERE t.kind = 'sweep' AND w.wallet_id = t.sender_wallet");
        harness.execute("DELETE FROM settlement_transfers WHERE kind = 'sweep'");
        harness.start();
        harness.runUntil("stopped", () -> "STOPPED".equals(harness.health().get("state")));
        assertThat(String.valueOf(harness.health().get("message"))).contains("is not in the records");
        assertThat(harness.number("SELECT count(*) FROM settlement_external_flows"))
                .isZero();
    }

    @Test
    @Slow
    void shouldNotCreditTwiceWhenBlocksAreReadAgain() throws Exception {
        harness.start();
        harness.pay(harness.depositAddress(FIRST), 10 * DEC);
        runUntilCredited(1);
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
        harness.execute("UPDATE chain_scan SET next_height = 0, last_hash = NULL");
        harness.start();
        harness.runUntil("read again", () -> harness.number("SELECT next_height FROM chain_scan") > 2);
        harness.runUntil("at rest", harness::isAtRest);
        assertThat(harness.exchange().deposits()).isEqualTo(1);
        assertThat(harness.ledger(FIRST)).isEqualTo(110 * DEC);
        harness.assertChainEqualsLedger();
    }

    @Test
    @Slow
    void shouldSetAsideADepositForAnUnknownAccount() throws Exception {
        harness.start();
        harness.depositAddress(FIRST);
        harness.execute("INSERT INTO deposit_addresses SELECT 7777, '" + harness.outsider() + "', -7777");
        harness.pay(harness.text("SELECT address FROM deposit_addresses WHERE account_id = 7777"), DEC);
        harness.runUntil("set aside", () -> "UNKNOWN_ACCOUNT"
                .equals(harness.text("SELECT reason FROM chain_deposits WHERE state = 'unclaimed'")));
        harness.runUntil("at rest", harness::isAtRest);
    }

    @Test
    @Slow
    void shouldCountADepositFromTheEventThatBooksIt() throws Exception {
        harness.start();
        final String address = harness.depositAddress(FIRST);
        harness.runUntil("at rest", harness::isAtRest);
        harness.exchange().lagging(true);
        harness.pay(address, 10 * DEC);
        harness.runUntil("credited by the cluster", () -> harness.exchange().deposits() == 1);
        harness.runFor(300);
        assertThat(harness.health())
                .containsEntry("custodyDifference", 0L)
                .containsEntry("unplannedDifference", 0L)
                .containsEntry("pendingTransfers", 0);
        assertThat(harness.balance(address)).isEqualTo(10 * DEC);
        final long transfers = harness.number("SELECT count(*) FROM settlement_transfers");
        harness.exchange().lagging(false);
        harness.runUntil("swept", () -> harness.isAtRest() && harness.balance(address) == 0);
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers"))
                .as("the sweep, and nothing to compensate")
                .isEqualTo(transfers + 1);
        harness.assertChainEqualsLedger();
    }

    @Test
    @Slow
    void shouldSurviveAClusterThatIsAwayAndANodeThatIsDown() throws Exception {
        harness.start();
        final String address = harness.depositAddress(FIRST);
        harness.exchange().away(true);
        harness.pay(address, 10 * DEC);
        harness.runUntil("trouble", () -> harness.funds().health().status() == HealthStatus.DEGRADED);
        assertThat(String.valueOf(harness.funds().health().toMap().get("message")))
                .contains("the cluster does not answer");
        harness.node().faults().reads(Fault.ANSWER_500);
        harness.runUntil("waiting", () -> "WAITING".equals(harness.health().get("state")));
        harness.exchange().away(false);
        harness.node().faults().reads(Fault.NONE);
        runUntilCredited(1);
        harness.runUntil("swept", () -> harness.isAtRest() && harness.balance(address) == 0);
        harness.assertChainEqualsLedger();
    }

    @Test
    @Slow
    void shouldStopOnADifferentChain() throws Exception {
        harness.start();
        harness.pay(harness.depositAddress(FIRST), 10 * DEC);
        runUntilCredited(1);
        harness.runUntil("at rest", harness::isAtRest);
        harness.crash();
        harness.execute("UPDATE chain_scan SET last_hash = 'another'");
        harness.pay(harness.outsider(), 1);
        harness.start();
        harness.runUntil("stopped", () -> "STOPPED".equals(harness.health().get("state")));
        assertThat(harness.text("SELECT stop_reason FROM settlement_control")).contains("it is another chain");
    }

    @Test
    @Slow
    void shouldBeginAgainOnANewChainWithoutCreditingAgain() throws Exception {
        harness.start();
        final String address = harness.depositAddress(FIRST);
        harness.pay(address, 10 * DEC);
        runUntilCredited(1);
        harness.runUntil("swept", () -> harness.isAtRest() && harness.balance(address) == 0);
        harness.node().close();
        harness.startNode();
        harness.runUntil("stopped", () -> "STOPPED".equals(harness.health().get("state")));
        harness.execute("UPDATE settlement_control SET resume = 'NEW_CHAIN'");
        harness.runUntil("at rest", harness::isAtRest);
        assertThat(harness.ledger(FIRST)).isEqualTo(110 * DEC);
        harness.pay(address, 3 * DEC);
        runUntilCredited(2);
        harness.runUntil("swept", () -> harness.isAtRest() && harness.balance(address) == 0);
        assertThat(harness.ledger(FIRST)).isEqualTo(113 * DEC);
        harness.assertChainEqualsLedger();
    }

    @Test
    @Slow
    void shouldHoldATransferThatTheBalanceDoesNotCoverAndCreditTheOthers() throws Exception {
        harness.start();
        final String address = harness.depositAddress(FIRST);
        harness.pay(address, 10 * DEC);
        runUntilCredited(1);
        harness.execute("""
                INSERT INTO chain_deposits (tx_id, chain, account_id, address, sender, amount, block_height, state)
                SELECT repeat('a', 64), chain, account_id, address, sender, amount, block_height, 'pending'
                FROM chain_deposits""");
        runUntilHeld();
        harness.pay(address, DEC);
        runUntilCredited(2);

        decide(State.RELEASED);
        runUntilHeld();
        decide(State.REJECTED);
        harness.runUntil(
                "rejected", () -> harness.number("SELECT count(*) FROM chain_deposits WHERE state = 'unclaimed'") == 1);
        assertThat(harness.ledger(FIRST)).isEqualTo(111 * DEC);
    }

    @Test
    @Slow
    void shouldHoldABlockWithAnUnreadableDepositAndReadOn() throws Exception {
        final String address = harness.depositAddress(FIRST);
        harness.node().faults().rewriteBlocks(json -> json.replace("\"amount\":" + 7 * DEC, "\"amount\":\"seven\""));
        harness.start();
        harness.pay(address, 7 * DEC);
        harness.pay(address, DEC);
        runUntilCredited(1);
        runUntilHeld();
        assertThat(harness.ledger(FIRST)).isEqualTo(101 * DEC);

        harness.crash();
        harness.execute("UPDATE held_items SET attempts = 1000");
        harness.node().faults().clear();
        harness.start();
        decide(State.RELEASED);
        runUntilCredited(2);
        assertThat(harness.ledger(FIRST)).isEqualTo(108 * DEC);
        assertThat(harness.number("SELECT count(*) FROM held_items")).isZero();
        assertThat(harness.number("SELECT sum(repeated) FROM chain_deposits")).isZero();
    }

    @Test
    @Slow
    void shouldReadPastAStrangersRecipientThatPostgresRefuses() throws Exception {
        final String address = harness.depositAddress(FIRST);
        final String stranger = harness.outsider();
        harness.node().faults().rewriteBlocks(json -> json.replace(stranger, "DEC\\u0000"));
        harness.start();
        harness.pay(stranger, DEC);
        harness.pay(address, DEC);

        runUntilCredited(1);
        assertThat(harness.number("SELECT count(*) FROM held_items")).isZero();
    }

    private void runUntilHeld() {
        harness.runUntil("held", () -> harness.number("SELECT count(*) FROM held_items_open") == 1);
    }

    private void decide(final State decision) throws SQLException {
        try (Connection connection = harness.dataSource().getConnection()) {
            final long number = HeldDecisions.list(connection).get(0).number();
            HeldDecisions.decide(connection, number, decision, "ann", "");
            HeldDecisions.decide(connection, number, decision, "ben", "");
        }
    }

    private void runUntilCredited(final int count) {
        harness.runUntil(
                count + " credited",
                () -> harness.number("SELECT count(*) FROM chain_deposits WHERE state = 'credited'") == count);
    }

    private long minted() {
        return harness.number(
                "SELECT sum(amount) FROM settlement_transfers WHERE sender_wallet IS NULL AND state = 'confirmed'");
    }
}
