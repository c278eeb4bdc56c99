package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.CrashPoints.SettlementStep;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The long windows of a saturated machine must end with its load. */
@Slow
class SettlementAfterLoadTest {
    private static final long SLOW_STORING_MS = 600;

    /** This is longer than the harness waits for anything. */
    private static final long LONG_WINDOW_MS = 100_000;

    private static final String CONFIRMED_BATCHES =
            "SELECT count(*) FROM settlement_batches WHERE trades > 0 AND state = 'confirmed'";

    private final AtomicLong skippedMs = new AtomicLong();
    private final AtomicBoolean isSaturated = new AtomicBoolean();

    @Test
    void shouldNotDelayALoneTradeBehindAnEmptyWindow() throws Exception {
        try (SettlementHarness harness = new SettlementHarness(SettlementHarness.fastNode())) {
            harness.deposit(1_000, 1_000);
            harness.deposit(1_001, 1_000);
            harness.startAgent(context());
            harness.runUntilSettled();

            harness.holdLedger();
            isSaturated.set(true);
            for (int trade = 1; trade <= 2; trade++) {
                final int batches = trade;
                harness.trade(1_000, 1_001, 10);
                harness.runUntil("the trade is confirmed", () -> harness.number(CONFIRMED_BATCHES) == batches);
            }
            isSaturated.set(false);
            skippedMs.addAndGet(LONG_WINDOW_MS);
            // The ledger's commit opens a window that finds nothing to settle.
            harness.releaseLedger();
            harness.runUntilSettled();

            harness.trade(1_000, 1_001, 10);
            harness.runUntilSettled();
            harness.assertChainEqualsLedger();
        }
    }

    private SettlementContext context() {
        final SettlementContext context = SettlementHarness.fastContext();
        context.maxPacedWindowMs = LONG_WINDOW_MS;
        context.clock = () -> System.currentTimeMillis() + skippedMs.get();
        context.crashPoints = step -> {
            if (step == SettlementStep.BEFORE_BATCH_COMMIT && isSaturated.get()) {
                skippedMs.addAndGet(SLOW_STORING_MS);
            }
        };
        return context;
    }
}
