package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.NodeBlock;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests the guard against a development node, while other requests discover new blocks concurrently. */
@Slow
class ChainGuardTest {
    private static final long FAR_AHEAD = 1_000_000;

    @Test
    void shouldStopOnlyIfTheNodeIsBelowAHeightSeenBeforeTheQuery() throws Exception {
        try (DecoinDevnet node = DecoinDevnet.launch(SettlementHarness.fastNode());
                DecoinNodeClient client = new DecoinNodeClient(URI.create(node.url()), Duration.ofSeconds(10))) {
            final ChainGuard guard = new ChainGuard(SettlementHarness.fastContext(), client, 0, Optional.empty());
            guard.doWork(0);
            // This block was mined after the node read its height, but is reported before that response arrives.
            guard.seen(new NodeBlock(FAR_AHEAD, "hash", "previous", List.of(), List.of()));
            await().until(() -> guard.doWork(0) == 1);
            assertThat(guard.verdict()).isNull();

            guard.recheck("it is asked again");
            guard.doWork(0);
            await().until(() -> guard.doWork(0) == 1);
            assertThat(guard.verdict()).contains("height went back from " + FAR_AHEAD);
        }
    }

    @Test
    void shouldCheckEachWindowByASmallBlockAndStillNoticeANewChain() throws Exception {
        try (SettlementHarness harness = new SettlementHarness(SettlementHarness.fastNode())) {
            mine(harness, 1);
            final NodeBlock large = mine(harness, 40);
            final List<String> read = new CopyOnWriteArrayList<>();
            harness.node().faults().rewriteBlocks(json -> {
                read.add(json);
                return json;
            });
            final ChainGuard guard = new ChainGuard(
                    SettlementHarness.fastContext(), harness.client(), 0, Optional.of(ChainGuard.Anchor.of(large)));
            check(guard);

            read.clear();
            check(guard);
            assertThat(guard.isTrusted()).isTrue();
            assertThat(read).singleElement().asString().doesNotContain(large.hash());

            harness.node().faults().restartFromGenesis();
            mine(harness, 1);
            check(guard);
            assertThat(guard.isTrusted()).isFalse();
        }
    }

    /** Returns a new block with the given number of transfers. */
    private static NodeBlock mine(final SettlementHarness harness, final int transfers) {
        harness.node().faults().mining(false);
        final long height = harness.client().height().join() + 1;
        for (int i = 0; i < transfers; i++) {
            harness.mint(Transfer.SYSTEM, "DEC" + "0".repeat(40), 1);
        }
        harness.node().faults().mining(true);
        return await().until(() -> harness.client().block(height).join(), Optional::isPresent)
                .orElseThrow();
    }

    private static void check(final ChainGuard guard) {
        guard.checkNow();
        guard.doWork(0);
        await().until(() -> guard.doWork(0) == 1);
    }
}
