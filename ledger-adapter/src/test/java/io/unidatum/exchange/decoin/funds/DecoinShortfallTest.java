package io.unidatum.exchange.decoin.funds;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.audit.reconciliation.GuardedRuns;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.Test;

@Slow
class DecoinShortfallTest {
    @Test
    void shouldPayNoDecWhileItIsPaused() throws Exception {
        try (FundsHarness harness = new FundsHarness()) {
            final ScriptedExchange exchange = harness.exchange();
            final GuardedRuns runs = new GuardedRuns(harness.dataSource(), false);
            exchange.book(FundsHarness.FIRST, 100 * FundsHarness.DEC);
            harness.start();
            runUntilScanned(harness);
            runs.run(harness.client());
            runs.run(harness.client());
            assertThat(runs.paused()).isEmpty();

            exchange.book(FundsHarness.FIRST, FundsHarness.DEC);
            runs.run(harness.client());
            assertThat(runs.paused()).isEmpty();
            runs.run(harness.client());
            assertThat(runs.paused()).containsExactly("DEC");

            final String address = harness.outsider();
            exchange.requestWithdrawal(FundsHarness.FIRST, ScriptedExchange.DEC, FundsHarness.DEC, 0, address);
            harness.runUntil("screened", () -> harness.number("SELECT count(*) FROM withdrawal_checks") == 1);
            harness.runFor(200);
            exchange.requestWithdrawal(FundsHarness.FIRST, ScriptedExchange.DEC, 1, 0, "DEC" + "0".repeat(40));
            harness.runUntil("refunded", () -> exchange.ends() == 1);
            assertThat(harness.number("SELECT count(*) FROM settlement_transfers WHERE kind = 'payout'"))
                    .isZero();

            runs.release("ann");
            runs.release("ben");
            harness.runUntil("paid", () -> exchange.ends() == 2);
            assertThat(harness.balance(address)).isEqualTo(FundsHarness.DEC);
        }
    }

    private static void runUntilScanned(final FundsHarness harness) {
        harness.runUntil("at rest", harness::isAtRest);
        harness.runUntil(
                "scanned",
                () -> harness.number("SELECT coalesce(max(next_height), 0) FROM chain_scan")
                        > harness.client().height().join());
    }
}
