package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import io.unidatum.exchange.devnet.DecoinDevnetContext;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests settlement on a stock node, whose blocks carry at most 900,000 base units. Exceeding that stops mining for
 * good.
 */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class BlockSpaceTest {
    private static final String OUTSIDER = "DEC" + "0".repeat(40);
    private static final long CARRIED = 899_950;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private SettlementHarness harness;

    @BeforeEach
    void launch() throws Exception {
        final DecoinDevnetContext ctx = SettlementHarness.fastNode();
        ctx.raisedStake = false;
        harness = new SettlementHarness(ctx);
        harness.deposit(1_000, 2_000_000);
        harness.deposit(1_001, 700_000);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @Test
    void shouldNeverFillABlockUnderAnySetting() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.trade(1_000, 1_001, 1_900_000);
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
        assertThat(harness.number("SELECT max(amount) FROM settlement_transfers"))
                .as("half of what a block carries beside its reward of 50")
                .isEqualTo(CARRIED / 2);
        assertThat(harness.health()).containsEntry("status", "DEGRADED");
        assertThat(String.valueOf(harness.health().get("message")))
                .contains("0.009 DEC")
                .contains("larger stake");
    }

    @Test
    void shouldLeaveRoomForThePendingTransfersOfOthers() throws Exception {
        final AtomicLong later = new AtomicLong();
        final SettlementContext ctx = SettlementHarness.fastContext();
        ctx.clock = () -> System.currentTimeMillis() + later.get();
        harness.startAgent(ctx);
        harness.runUntilSettled();
        harness.node().faults().mining(false);
        harness.mint("system", OUTSIDER, 600_000);
        later.set(5_000);
        harness.trade(1_000, 1_001, 1_900_000);
        harness.runUntil("what fits is pending", () -> pending() == CARRIED);
        harness.node().faults().mining(true);
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldNotBeJammedByADepositBesideAFullWindow() throws Exception {
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntilSettled();
        harness.node().faults().mining(false);
        harness.trade(1_000, 1_001, 1_900_000);
        harness.runUntil("a full window is pending", () -> pending() == CARRIED / 2);
        harness.mint("system", OUTSIDER, 400_000);
        harness.node().faults().mining(true);
        harness.runUntilSettled();
        harness.assertChainEqualsLedger();
    }

    @Test
    void shouldNotTreatAResponseAsFreshAfterAPause() throws Exception {
        final WalletBook book = new WalletBook(new WalletLayout(CustodyMode.POOLED, 1), List.of());
        final DecoinNodeSurvey survey = new DecoinNodeSurvey(harness.client(), book, 0);
        harness.startAgent(SettlementHarness.fastContext());
        harness.runUntil("the node is surveyed", () -> {
            survey.doWork(0);
            return survey.isDone();
        });
        final Semaphore answers = new Semaphore(0);
        try (DecoinNodeClient client =
                new DecoinNodeClient(URI.create(harness.client().url()), TIMEOUT, answers::release)) {
            final BlockSpace space = new BlockSpace(SettlementHarness.fastContext(), client, book, survey);
            assertThat(space.isKnown(0)).isFalse();
            space.doWork(0);
            assertThat(answers.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            space.doWork(5_000);
            assertThat(space.isKnown(5_000)).as("after the pause").isFalse();

            space.doWork(5_000);
            assertThat(answers.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            space.doWork(5_010);
            assertThat(space.isKnown(5_010)).as("after asking again").isTrue();
        }
    }

    private long pending() {
        return harness.client().mempool().join().stream()
                .mapToLong(NodeTransaction::amount)
                .sum();
    }
}
