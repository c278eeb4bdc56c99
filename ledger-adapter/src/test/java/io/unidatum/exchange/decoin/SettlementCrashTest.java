package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.decoin.CrashPoints.SettlementStep;
import io.unidatum.exchange.devnet.DevnetFaults.Fault;
import io.unidatum.exchange.testing.Deadline;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Crashes settlement at every step. It must recover from its records without paying twice or jamming the node. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class SettlementCrashTest {
    private static final int ACCOUNTS = 16;

    private static final long MAX_PAID = 30;

    /** Longer than a post of a crashed agent can stay queued in the slow node. */
    private static final long SLOW_NODE_DOUBT_MS = 1_000;

    private static final EnumSet<SettlementStep> OVERLAPS = EnumSet.of(
            SettlementStep.BEFORE_OVERLAP_COMMIT,
            SettlementStep.AFTER_OVERLAP_COMMIT,
            SettlementStep.AHEAD_OF_LEDGER,
            SettlementStep.BETWEEN_CONFIRMATION_COMMITS);

    private SettlementHarness harness;
    private long paid;
    private long outside;

    @BeforeEach
    void launch() throws Exception {
        harness = new SettlementHarness(SettlementHarness.fastNode());
        for (int account = 1_000; account < 1_000 + ACCOUNTS; account++) {
            harness.deposit(account, 1_000);
        }
        harness.deposit(3, 10_000);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    /** Returns the steps at which to crash. Those of deposits, sweeps and payouts are tested separately. */
    static Stream<Arguments> steps() {
        final EnumSet<SettlementStep> others =
                EnumSet.of(SettlementStep.BEFORE_FUNDS_COMMIT, SettlementStep.AFTER_FUNDS_COMMIT);
        others.addAll(OVERLAPS);
        return inEachMode(EnumSet.complementOf(others));
    }

    static Stream<Arguments> overlaps() {
        return inEachMode(OVERLAPS);
    }

    private static Stream<Arguments> inEachMode(final EnumSet<SettlementStep> steps) {
        return steps.stream().flatMap(step -> Stream.of(CustodyMode.values()).map(mode -> Arguments.of(step, mode)));
    }

    @ParameterizedTest
    @MethodSource("steps")
    void shouldPayNothingTwiceAfterACrash(final SettlementStep step, final CustodyMode mode) throws Exception {
        for (int visit = 1; visit <= 3; visit++) {
            final SettlementContext ctx = SettlementHarness.fastContext();
            ctx.custodyMode = mode;
            ctx.crashPoints = SimulatedCrash.at(step, visit);
            harness.startAgent(ctx);
            assertThatThrownBy(this::tradeUntilItCrashes).isInstanceOf(SimulatedCrash.class);
            harness.crash();
            harness.trade(1_000 + visit, 1_008 - visit, 10 * visit);
            harness.trade(1_000, 1_001 + visit, 7);
        }
        final SettlementContext settlementContext = SettlementHarness.fastContext();
        settlementContext.custodyMode = mode;
        harness.startAgent(settlementContext);
        harness.runUntilSettled();
        assertSettledExactlyOnce();
    }

    /** The ledger lags, the node is slower than a window, and each confirmation is committed alone. */
    @ParameterizedTest
    @MethodSource("overlaps")
    void shouldPayNothingTwiceAfterACrashInAnOverlap(final SettlementStep step, final CustodyMode mode)
            throws Exception {
        for (int visit = 1; visit <= 3; visit++) {
            final SettlementContext ctx = SettlementHarness.fastContext();
            ctx.custodyMode = mode;
            ctx.confirmationsPerCommit = 1;
            ctx.inDoubtMs = SLOW_NODE_DOUBT_MS;
            final CrashPoints<SettlementStep> crash = SimulatedCrash.at(step, visit);
            final boolean[] isArmed = {false};
            ctx.crashPoints = reached -> crash.atIf(isArmed[0], reached);
            harness.startAgent(ctx);
            harness.releaseLedger();
            harness.runUntilSettled();

            isArmed[0] = true;
            harness.holdLedger();
            harness.node().faults().transfersPerSecond(20);
            assertThatThrownBy(this::tradeWindowByWindow).isInstanceOf(SimulatedCrash.class);
            harness.crash();
            harness.node().faults().clear().transfersPerSecond(0);
        }
        final SettlementContext settlementContext = SettlementHarness.fastContext();
        settlementContext.inDoubtMs = SLOW_NODE_DOUBT_MS;
        settlementContext.custodyMode = mode;
        harness.startAgent(settlementContext);
        harness.releaseLedger();
        harness.runUntilSettled();
        assertSettledExactlyOnce();
    }

    @Test
    void shouldPayNothingTwiceAfterACrashBetweenTwoWindowsInFlight() throws Exception {
        shouldPayNothingTwiceAfterACrashInAnOverlap(SettlementStep.AFTER_OVERLAP_COMMIT, CustodyMode.POOLED);
    }

    @Test
    void shouldPayNothingTwiceAfterACrashWithAPostInFlight() throws Exception {
        shouldPayNothingTwiceAfterACrash(SettlementStep.POST_SENT, CustodyMode.POOLED);
    }

    @Test
    void shouldResolveALostResponseByTheTransfersId() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        final long before = harness.number("SELECT count(*) FROM settlement_transfers");
        harness.node().faults().post(Fault.LOSE_ANSWER);
        harness.trade(1_000, 1_001, 5);
        harness.runUntilSettled();
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers")).isEqualTo(before + 1);
        assertSettledExactlyOnce();
    }

    @Test
    void shouldRepostOnlyTransfersThatTheNodeDoesNotKnow() throws Exception {
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.requestTimeoutMs = 100;
        harness.startAgent(ctx);
        harness.runUntilSettled();
        harness.node().faults().post(Fault.HANG);
        harness.trade(1_000, 1_001, 5);
        harness.runUntilMessage("did not answer a post");
        harness.node().faults().post(Fault.ANSWER_500);
        harness.runUntilMessage("HTTP 500");
        harness.node().faults().post(Fault.NONE);
        harness.runUntilSettled();
        assertSettledExactlyOnce();
    }

    @Test
    void shouldSettleRefusedTransfersInALaterWindow() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.node().faults().post(Fault.REFUSE);
        harness.trade(1_000, 1_001, 5);
        harness.runUntilMessage("the node refuses transfers (HTTP 400");
        harness.node().faults().post(Fault.NONE);
        harness.runUntilSettled();
        assertThat(harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'failed'"
                        + " AND failed_at IS NOT NULL AND detail LIKE 'HTTP 400%'"))
                .isPositive();
        assertThat(harness.number("SELECT count(*) FROM settlement_batches WHERE state = 'failed'"))
                .isPositive();
        assertSettledExactlyOnce();
    }

    @Test
    void shouldSurviveRandomCrashesAndFaultsUnderTrading() throws Exception {
        final long seed = 20_261_122L;
        final Random random = new Random(seed);
        final Fault[] faults = {Fault.NONE, Fault.LOSE_ANSWER, Fault.ANSWER_500, Fault.REFUSE, Fault.HANG};
        for (int round = 0; round < 25; round++) {
            final SettlementStep step = SettlementStep.values()[random.nextInt(SettlementStep.values().length)];
            final SettlementContext ctx = SettlementHarness.fastContext();
            ctx.requestTimeoutMs = 100;
            ctx.crashPoints = SimulatedCrash.at(step, 1 + random.nextInt(5));
            harness.startAgent(ctx);
            harness.node().faults().post(faults[random.nextInt(faults.length)]);
            harness.releaseLedger();
            if (round % 2 == 1) {
                harness.holdLedger();
            }
            try {
                for (int i = 0; i < 60; i++) {
                    trade(random, 1 + i);
                    for (int work = 0; work < 10; work++) {
                        harness.agent().doWork();
                    }
                }
            } catch (final SimulatedCrash ex) {
                assertThat(ex).hasMessage(step.name());
            }
            harness.crash();
        }
        harness.node().faults().post(Fault.NONE);
        harness.releaseLedger();
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        assertSettledExactlyOnce();
    }

    /** Makes a trade for each new batch, and lets one block take the transfers of several. */
    private void tradeWindowByWindow() {
        final String batches = "SELECT count(*) FROM settlement_batches WHERE trades > 0";
        for (int window = 0; window < 100; window++) {
            final long before = harness.number(batches);
            harness.node().faults().mining(window % 6 >= 4);
            harness.trade(1_000 + window % ACCOUNTS, 1_000 + (window + 1) % ACCOUNTS, 1 + window % 3);
            harness.runUntil("a batch", () -> harness.number(batches) > before);
        }
    }

    private void tradeUntilItCrashes() throws Exception {
        final Random random = new Random(1);
        final Deadline deadline = Deadline.after(Duration.ofSeconds(30));
        for (int i = 0; !deadline.hasPassed(); i++) {
            trade(random, 1);
            if (i % 20 == 10) {
                payFromOutside();
            }
            for (int step = 0; step < 20; step++) {
                harness.agent().doWork();
            }
        }
    }

    /**
     * Books a trade with a random seller who can afford it. The balance must be checked, because the timing of crashes
     * makes it vary between runs with the same seed.
     */
    private void trade(final Random random, final long quantity) throws Exception {
        int seller;
        do {
            seller = 1_000 + random.nextInt(ACCOUNTS);
        } while (harness.balanceOf(seller) < quantity);
        harness.trade(seller, 1_000 + random.nextInt(ACCOUNTS), quantity);
    }

    /** Makes an external payment into a clearing wallet, where it becomes surplus. */
    private void payFromOutside() {
        final String address = harness.address(WalletLayout.FIRST_CLEARING);
        // Pay one at a time, because payments that are found together are recorded in a single step.
        if (address != null && paid < MAX_PAID && isFound(paid)) {
            harness.payFromOutside(address, ++paid);
            outside += paid;
        }
    }

    private boolean isFound(final long payments) {
        return harness.number("SELECT count(*) FROM settlement_external_flows") == payments;
    }

    /** With development funding, all funds on chain must have been minted exactly once. */
    private void assertSettledExactlyOnce() {
        harness.runUntil(
                "what others paid is found",
                () -> harness.number("SELECT coalesce(sum(amount), 0) FROM settlement_external_flows") == outside
                        && harness.isSettled());
        harness.assertChainEqualsLedger();
        final long all = harness.number("SELECT sum(confirmed) FROM settlement_wallets");
        assertThat(all).isBetween(ACCOUNTS * 1_000 + 10_000L, ACCOUNTS * 1_000 + 10_000 + outside);
        assertThat(harness.number("SELECT coalesce(sum(amount), 0) FROM settlement_transfers"
                                + " WHERE sender_wallet IS NULL AND state = 'confirmed'")
                        + outside)
                .isEqualTo(all);
        long onChain = 0;
        for (final String address : harness.column("SELECT address FROM settlement_wallets")) {
            onChain += harness.client().balance(address).join();
        }
        assertThat(onChain).isEqualTo(all);
        assertThat(harness.number("SELECT count(*) FROM settlement_batches WHERE state IN ('prepared', 'pending')"))
                .isZero();
        assertThat(harness.number("SELECT coalesce(sum(trades), 0) FROM settlement_batches"))
                .as("each trade is in one batch")
                .isEqualTo(harness.number("SELECT count(*) FROM trades"));
    }
}
