package io.unidatum.exchange.decoin.funds;

import static io.unidatum.exchange.decoin.ChainHarness.DEC;
import static io.unidatum.exchange.decoin.funds.FundsHarness.FIRST;

import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A wallet can spend only confirmed funds. The remainder must be sent once it is confirmed, even if trading has
 * stopped.
 */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class JustArrivedTest {
    private static final int ROUNDS = 4;
    /** Longer than a window, a block interval and a node response, so that each step finds its inputs ready. */
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(30);

    /** The last trade comes one or two steps before the step that finds the block and opens a window. */
    @Test
    void shouldForwardFundsThatHaveJustArrived() throws Exception {
        try (FundsHarness harness = new FundsHarness()) {
            harness.exchange().book(FIRST, 100 * DEC);
            harness.start();
            harness.runUntil("at rest", harness::isAtRest);
            for (int round = 0; round < ROUNDS; round++) {
                give(harness, 10 * DEC);
                harness.runUntil("in a block", () -> {
                    LockSupport.parkNanos(STEP_NS);
                    return isInABlockThatIsNotRead(harness);
                });
                for (int steps = 1 + round % 2; steps > 0; steps--) {
                    harness.agent().doWork();
                    LockSupport.parkNanos(STEP_NS);
                }
                give(harness, -DEC);
                harness.runUntil("at rest in round " + round, harness::isAtRest);
                give(harness, -9 * DEC);
                harness.runUntil("all is back", harness::isAtRest);
            }
            harness.assertChainEqualsLedger();
        }
    }

    /** Transfers DEC to an account in another custody wallet, which starts empty. */
    private static void give(final FundsHarness harness, final long amount) {
        harness.exchange().book(FIRST, -amount);
        harness.exchange().book(FIRST + 1, amount);
    }

    private static boolean isInABlockThatIsNotRead(final FundsHarness harness) {
        return harness.column("SELECT address || ' ' || confirmed FROM settlement_wallets").stream()
                .map(row -> row.split(" "))
                .anyMatch(row -> harness.balance(row[0]) > Long.parseLong(row[1]));
    }
}
