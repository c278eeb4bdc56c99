package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.audit.reconciliation.GuardedRuns;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Anyone can make the node fail on a block and on an address's history, with a timestamp in milliseconds. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class UnservedBlockTest {
    private FundsHarness harness;
    private ScriptedExchange exchange;
    private String deposits;

    @BeforeEach
    void launch() throws Exception {
        harness = new FundsHarness();
        exchange = harness.exchange();
        exchange.book(FIRST, 100 * DEC);
        deposits = harness.depositAddress(FIRST + 1);
        harness.start();
        harness.runUntil("at rest", harness::isAtRest);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void shouldFindDepositsAndPayoutsInTheBlockAndReadOn() throws Exception {
        harness.node().faults().mining(false);
        exchange.requestWithdrawal(FIRST, ScriptedExchange.DEC, DEC, 0, harness.outsider());
        harness.runUntil(
                "posted",
                () -> harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'pending'") == 1);
        harness.pay(deposits, 500);
        harness.payInMilliseconds(harness.outsider(), 1);
        harness.node().faults().mining(true);
        harness.runUntil("credited and paid", () -> harness.ledger(FIRST + 1) == 500 && exchange.ends() == 1);

        // The payout, by which a new session recognises its chain, is in that block.
        restart();
        harness.pay(deposits, DEC);
        harness.runUntil(
                "swept",
                () -> harness.ledger(FIRST + 1) == DEC + 500 && harness.balance(deposits) == 0 && harness.isAtRest());

        harness.assertChainEqualsLedger();
        assertNothingIsHeld();
        assertThatReconciliationCanPause();
    }

    @Test
    void shouldIgnoreDustThatHidesTheHistoriesOfItsOwnAddresses() throws Exception {
        hideHistory(deposits);
        harness.column("SELECT address FROM settlement_wallets").forEach(this::hideHistory);

        restart();
        harness.pay(deposits, DEC);
        exchange.requestWithdrawal(FIRST, ScriptedExchange.DEC, DEC, 0, harness.outsider());
        harness.runUntil("credited and paid", () -> harness.ledger(FIRST + 1) == DEC && exchange.ends() == 1);
        harness.runUntil(
                "searched",
                () -> harness.isAtRest() && harness.number("SELECT count(unserved_height) FROM chain_scan") == 0);

        assertNothingIsHeld();
    }

    @ParameterizedTest(name = "a wallet's history is hidden too: {0}")
    @ValueSource(booleans = {false, true})
    void shouldPayToAnAddressWhoseHistoryIsHidden(final boolean isWalletHidden) throws Exception {
        final String address = harness.outsider();
        if (isWalletHidden) {
            for (int block = 0; block < 10; block++) {
                final String stranger = harness.outsider();
                harness.pay(stranger, 1);
                harness.runUntil("mined", () -> harness.balance(stranger) == 1);
            }
            hideHistory(harness.text("SELECT address FROM settlement_wallets WHERE wallet_id = 0"));
        }
        hideHistory(address);

        exchange.requestWithdrawal(FIRST, ScriptedExchange.DEC, DEC, 0, address);
        harness.runUntil("paid", () -> exchange.ends() == 1);

        assertThat(harness.balance(address)).isEqualTo(DEC + 1);
        assertNothingIsHeld();
    }

    @Test
    void shouldPayANewWithdrawalAlthoughBlocksFromBeforeTheRestartAreWithheld() throws Exception {
        final String address = harness.outsider();
        hideHistory(harness.text("SELECT address FROM settlement_wallets WHERE wallet_id = 0"));
        hideHistory(address);
        harness.crash();
        final FundsContext sameClock = FundsHarness.fastFunds();
        sameClock.clockSkewMs = 0;
        harness.start(sameClock, FundsHarness.fastSettlement());
        harness.pay(deposits, 1);
        harness.runUntil("the session has begun", () -> harness.ledger(FIRST + 1) == 1);

        exchange.requestWithdrawal(FIRST, ScriptedExchange.DEC, DEC, 0, address);
        harness.runUntil("paid", () -> exchange.ends() == 1);

        assertThat(harness.balance(address)).isEqualTo(DEC + 1);
        assertNothingIsHeld();
    }

    @Test
    void shouldHoldAnUnexplainedBalanceAsOneDepositAndCreditItOnRelease() throws Exception {
        harness.payInMilliseconds(deposits, 5 * DEC);
        harness.awaitHeld(5 * DEC);
        harness.runUntil(
                "the search has ended", () -> harness.number("SELECT count(unserved_height) FROM chain_scan") == 0);
        harness.pay(deposits, DEC);
        harness.runUntil("the served deposit is credited", () -> harness.ledger(FIRST + 1) == DEC);

        harness.node().faults().mining(false);
        harness.pay(deposits, 2 * DEC);
        harness.payInMilliseconds(harness.outsider(), 1);
        harness.node().faults().mining(true);
        final long held = harness.awaitHeld(7 * DEC);
        assertThat(exchange.deposits()).isOne();

        harness.release(held);
        harness.runUntil("swept", () -> harness.balance(deposits) == 0 && harness.isAtRest());
        assertThat(harness.ledger(FIRST + 1)).isEqualTo(8 * DEC);
        harness.assertChainEqualsLedger();
    }

    private void hideHistory(final String address) {
        final long before = harness.balance(address);
        harness.payInMilliseconds(address, 1);
        harness.runUntil("mined", () -> harness.balance(address) > before);
    }

    private void restart() {
        harness.crash();
        harness.start();
    }

    private void assertNothingIsHeld() {
        assertThat(harness.column("SELECT detail FROM held_items")).isEmpty();
    }

    private void assertThatReconciliationCanPause() throws Exception {
        harness.runUntil(
                "scanned",
                () -> harness.number("SELECT next_height FROM chain_scan")
                        > harness.client().height().join());
        final GuardedRuns runs = new GuardedRuns(harness.dataSource(), false);
        exchange.book(FIRST, DEC);
        runs.run(harness.client());
        runs.run(harness.client());
        assertThat(runs.paused()).containsExactly("DEC");
    }
}
