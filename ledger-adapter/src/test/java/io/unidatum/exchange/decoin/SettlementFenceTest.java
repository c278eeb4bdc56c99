package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.gate.DecoinGate;
import io.unidatum.exchange.decoin.gate.GateContext;
import io.unidatum.exchange.decoin.gate.HeldPost;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.testing.Deadline;
import io.unidatum.exchange.testing.Rebinding;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Pauses an agent between recording and posting its transfers, and replaces it. It must post nothing when it resumes.
 */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class SettlementFenceTest {
    private static final String SECRET = "a secret for this test alone";
    private static final String TRANSFERS = "SELECT concat_ws(' ', sender_wallet, recipient_wallet, amount, state)"
            + " FROM settlement_transfers WHERE sender_wallet IS NOT NULL";

    @TempDir
    private Path folder;

    @Test
    void shouldPostNothingAfterAnotherAdapterHasTakenOver() throws Exception {
        try (SettlementHarness harness = new SettlementHarness(SettlementHarness.fastNode());
                DecoinGate gate = gate(harness)) {
            final Terms first = term(harness, 1);
            harness.startAgent(toBeReplaced(gate), first);
            harness.deposit(1001, 100 * SettlementHarness.DEC);
            harness.deposit(1002, 100 * SettlementHarness.DEC);
            harness.runUntilSettled();
            // The window reads the trade from the ledger, so none follows it that PostgreSQL's fence would stop first.
            harness.stopFollower();
            harness.trade(1001, 1002, 3 * SettlementHarness.DEC);
            final SettlementAgent paused = harness.agent();
            stepUntil(
                    paused,
                    () -> harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'prepared'") > 0);

            harness.startAgent(through(gate), takeOver(harness));
            harness.runUntilSettled();
            final long posts = (long) gate.health().toMap().get("posts");

            stepUntil(paused, () -> first.supersededToken() == 2);

            first.end();

            assertThat(gate.health().toMap()).containsEntry("posts", posts).containsEntry("token", 2L);
            assertThat((long) gate.health().toMap().get("superseded")).isPositive();
            harness.trade(1002, 1001, SettlementHarness.DEC);
            for (int i = 0; i < 100; i++) {
                paused.doWork();
            }
            harness.runUntilSettled();
            harness.assertChainEqualsLedger();
            paused.onClose();
        }
    }

    @Test
    void shouldPayEachTransferOnceAfterATakeoverWhileTwoWindowsOverlap() throws Exception {
        try (SettlementHarness harness = new SettlementHarness(SettlementHarness.fastNode())) {
            final GateContext gateContext = context(harness);
            gateContext.port = FreePorts.basePort(1);
            final HeldPost firstPost = new HeldPost(gateContext);
            try (DecoinGate gate = DecoinGate.launch(gateContext)) {
                for (int account = 1_000; account < 1_003; account++) {
                    harness.deposit(account, 1_000);
                }
                harness.startAgent(toBeReplaced(gate), term(harness, 1));
                final SettlementAgent paused = harness.agent();
                harness.runUntilSettled();

                // Both batches are ahead of the ledger, and wallet 0 sends in both.
                harness.holdLedger();
                firstPost.arm();
                harness.trade(1_000, 1_001, 30);
                harness.runUntil("the first batch is being posted", firstPost::hasArrived);
                harness.trade(1_000, 1_001, 20);
                harness.trade(1_002, 1_001, 5);
                harness.runUntil(
                        "the second batch is stored",
                        () -> harness.column(TRANSFERS).size() > 1);
                assertThat(harness.column(TRANSFERS))
                        .containsExactlyInAnyOrder("0 1 30 prepared", "0 1 20 prepared", "2 1 5 prepared");

                final SettlementContext standby = through(gate);
                // A post that timed out would be repeated with good reason.
                standby.requestTimeoutMs = 25_000;
                harness.startAgent(standby, takeOver(harness));
                firstPost.release();
                harness.runUntilMessage("the ledger has not reached the last batch");
                harness.releaseLedger();
                harness.runUntilSettled();

                stepUntil(paused, () -> String.valueOf(paused.health().toMap().get("message"))
                        .contains("term 1 has ended"));
                paused.onClose();

                assertThat(harness.column(TRANSFERS))
                        .containsExactlyInAnyOrder("0 1 30 confirmed", "0 1 20 confirmed", "2 1 5 confirmed");
                assertThat(gate.health().repeated()).isZero();
                assertThat(harness.client().transactions(harness.address(1)).join())
                        .extracting(NodeTransaction::id)
                        .containsExactlyInAnyOrderElementsOf(
                                harness.column("SELECT tx_id FROM settlement_transfers WHERE recipient_wallet = 1"));
                assertThat(harness.balance(harness.address(0))).isEqualTo(950);
                assertThat(harness.balance(harness.address(1))).isEqualTo(1_055);
                assertThat(harness.balance(harness.address(2))).isEqualTo(995);
                harness.assertChainEqualsLedger();
            }
        }
    }

    @Test
    void shouldWaitWhileTheGateIsAwayAndContinueWhenItIsBack() throws Exception {
        try (SettlementHarness harness = new SettlementHarness(SettlementHarness.fastNode())) {
            DecoinGate gate = gate(harness);
            final int port = gate.port();
            harness.startAgent(through(gate), term(harness, 1));
            harness.deposit(1001, 100 * SettlementHarness.DEC);
            harness.deposit(1002, 100 * SettlementHarness.DEC);
            harness.runUntilSettled();
            gate.close();
            harness.trade(1001, 1002, 3 * SettlementHarness.DEC);
            harness.runUntil(
                    "something is prepared",
                    () -> harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'prepared'") > 0);

            final GateContext gateContext = context(harness);
            gateContext.port = port;
            gate = Rebinding.whenPortIsFree(() -> DecoinGate.launch(gateContext));
            harness.runUntilSettled();
            harness.assertChainEqualsLedger();
            assertThat(harness.number("SELECT count(*) FROM settlement_transfers WHERE state = 'failed'"))
                    .as("what the gate cannot pass on is not the node's refusal")
                    .isZero();
            gate.close();
        }
    }

    private DecoinGate gate(final SettlementHarness harness) throws Exception {
        final GateContext ctx = context(harness);
        ctx.port = FreePorts.basePort(1);
        return DecoinGate.launch(ctx);
    }

    private GateContext context(final SettlementHarness harness) {
        final GateContext ctx = new GateContext();
        ctx.nodeUrl = URI.create(harness.node().url());
        ctx.statusPort = 0;
        ctx.file = folder.resolve("posted");
        ctx.secret = SECRET;
        ctx.quietMs = 100;
        return ctx;
    }

    private static SettlementContext through(final DecoinGate gate) {
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.gateUrl = URI.create("http://127.0.0.1:" + gate.port());
        ctx.gateSecret = SECRET;
        return ctx;
    }

    /**
     * The long retry interval keeps the agent from noticing the lost lock first. The same interval follows a timed-out
     * request, so the request timeout is long as well.
     */
    private static SettlementContext toBeReplaced(final DecoinGate gate) {
        final SettlementContext ctx = through(gate);
        ctx.retryMs = 60_000;
        ctx.requestTimeoutMs = 25_000;
        return ctx;
    }

    /** Begins the second term, and takes the settlement lock away from the agent of the first. */
    private static Terms takeOver(final SettlementHarness harness) throws Exception {
        final Terms second = term(harness, 2);
        harness.execute("SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)"
                + " WHERE locktype = 'advisory' AND datname = current_database()");
        return second;
    }

    private static Terms term(final SettlementHarness harness, final long token) throws Exception {
        harness.execute("UPDATE ledger_term SET token = " + token);
        final Terms terms = new Terms();
        terms.begin(token);
        return terms;
    }

    private static void stepUntil(final SettlementAgent agent, final BooleanSupplier condition) {
        final Deadline deadline = Deadline.after(Duration.ofSeconds(30));
        while (!condition.getAsBoolean()) {
            if (agent.doWork() == 0) {
                LockSupport.parkNanos(200_000);
            }
            if (deadline.hasPassed()) {
                throw new AssertionError("not within 30 s: " + agent.health().toMap());
            }
        }
    }
}
