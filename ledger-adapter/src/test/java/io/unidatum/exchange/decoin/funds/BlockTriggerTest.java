package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.SettlementContext;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests an otherwise idle chain, which produces a block only when it has a transfer to include. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class BlockTriggerTest {
    private static final int CONFIRMATIONS = 6;

    private FundsHarness harness;

    @BeforeEach
    void launch() throws Exception {
        harness = new FundsHarness();
    }

    @AfterEach
    void close() {
        harness.close();
    }

    /** On a new exchange, no wallet has funds with which to trigger a block. */
    @Test
    void shouldCreditTheVeryFirstDeposit() throws Exception {
        final FundsContext ctx = FundsHarness.fastFunds();
        ctx.depositConfirmations = CONFIRMATIONS;
        final SettlementContext settlementContext = FundsHarness.fastSettlement();
        settlementContext.developmentFunding = false;
        harness.start(ctx, settlementContext);
        final String address = harness.depositAddress(FIRST);
        harness.pay(address, 10 * DEC);
        harness.runUntil("credited", () -> harness.ledger(FIRST) == 10 * DEC);
        assertThat(blocksMade()).isBetween(CONFIRMATIONS - 2L, CONFIRMATIONS - 1L);
        harness.runUntil("swept", () -> harness.isAtRest() && harness.balance(address) == 0);
        final long made = blocksMade();
        harness.runFor(500);
        assertThat(blocksMade()).as("none without need").isEqualTo(made);
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldEndALoneWithdrawalAfterItsConfirmations() throws Exception {
        harness.exchange().book(FIRST, 10 * DEC);
        final FundsContext ctx = FundsHarness.fastFunds();
        ctx.withdrawalConfirmations = 3;
        harness.start(ctx, FundsHarness.fastSettlement());
        harness.runUntil("at rest", harness::isAtRest);
        final String address = harness.outsider();
        harness.exchange().requestWithdrawal(FIRST, ScriptedExchange.DEC, 4 * DEC, 0, address);
        harness.runUntil("ended", () -> harness.number("SELECT count(*) FROM withdrawals WHERE state = 2") == 1);
        assertThat(blocksMade()).isEqualTo(2);
        harness.runUntil("at rest", harness::isAtRest);
        harness.assertChainEqualsLedger();
    }

    private long blocksMade() {
        return harness.number("SELECT count(*) FROM settlement_transfers WHERE kind = 'block'");
    }
}
