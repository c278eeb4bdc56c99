package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.decoin.node.Transfer;
import io.unidatum.exchange.devnet.DecoinDevnet;
import io.unidatum.exchange.testing.Slow;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the recovery of one sender's transfers after a crash, with a development node and a simulated clock. */
@Slow
class SenderQueueTest {
    private static final long IN_DOUBT_MS = 5_000;
    private static final long START_MS = 1_000_000;
    private static final int LEFT = 6;

    private final TransferUpdates findings = new TransferUpdates();
    private DecoinDevnet node;
    private DecoinNodeClient client;
    private SenderQueue queue;
    private long nowMs = START_MS;

    @BeforeEach
    void launch() throws Exception {
        node = DecoinDevnet.launch(SettlementHarness.fastNode());
        client = new DecoinNodeClient(URI.create(node.url()), Duration.ofSeconds(10));
        final SettlementContext context = SettlementHarness.fastContext();
        context.inDoubtMs = IN_DOUBT_MS;
        context.clock = () -> nowMs;

        final ChainGuard guard = new ChainGuard(context, client, 0, Optional.empty());
        queue = new SenderQueue(context, client, guard, findings, null);
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    @Test
    void shouldPostAllLeftoverTransfersAfterOnePeriodOfDoubt() {
        final List<OpenTransfer> left = left();
        queue.recover(left);
        while (nowMs < START_MS + IN_DOUBT_MS) {
            step();
            assertThat(findings.accepted())
                    .as("posted within the period of doubt")
                    .isEmpty();
        }
        while (!queue.isEmpty() && nowMs < START_MS + 2 * IN_DOUBT_MS) {
            step();
        }
        assertThat(findings.accepted()).isEqualTo(left);
    }

    @Test
    void shouldRestartThePeriodWhileTheNodeIsNotTrusted() {
        queue.recover(left());
        while (nowMs < START_MS + IN_DOUBT_MS) {
            queue.restartDoubtPeriod(nowMs);
            queue.doWork(nowMs, false, true);
            nowMs += 100;
        }
        while (nowMs < START_MS + 2 * IN_DOUBT_MS - 100) {
            step();
            assertThat(findings.accepted())
                    .as("posted within the period of doubt")
                    .isEmpty();
        }
        while (!queue.isEmpty() && nowMs < START_MS + 3 * IN_DOUBT_MS) {
            step();
        }
        assertThat(findings.accepted()).hasSize(LEFT);
    }

    /** Runs one duty cycle. The clock does not advance while a response is pending. */
    private void step() {
        queue.doWork(nowMs, true, true);
        if (!queue.awaitsResponse()) {
            nowMs += 100;
        }
        Thread.onSpinWait();
    }

    private static List<OpenTransfer> left() {
        final List<OpenTransfer> transfers = new ArrayList<>();
        for (int i = 0; i < LEFT; i++) {
            final TreeMap<String, Object> metadata = new TreeMap<>();
            metadata.put("fee", 0L);
            final Transfer transfer =
                    new Transfer(Transfer.SYSTEM, "DEC" + "0".repeat(40), 10, metadata, 0, START_MS + i);
            transfers.add(new OpenTransfer(
                    OpenTransfer.Kind.SETTLEMENT,
                    i + 1,
                    1,
                    null,
                    null,
                    10,
                    0,
                    transfer.id(),
                    transfer.unsignedBody(),
                    OpenTransfer.State.PREPARED,
                    0,
                    0,
                    0));
        }
        return transfers;
    }
}
