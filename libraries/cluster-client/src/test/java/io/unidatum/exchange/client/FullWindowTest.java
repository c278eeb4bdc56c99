package io.unidatum.exchange.client;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A dropped response would stall all later commands until the client resends them, a second later. */
@Slow
@Timeout(120)
class FullWindowTest {
    private static final int WINDOW = 32_768;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    @Test
    void shouldLoseNoResponseToAFullWindowWhileTheClientPauses() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1, ctx -> ctx.fileSyncLevel = 1)) {
            cluster.bootstrap(1);
            try (ClusterClient gateway = connect(cluster, WINDOW);
                    ClusterClient other = connect(cluster, 2)) {
                cancel(gateway).join();
                other.journalEnd(TIMEOUT_NS).join();

                // The stalled disk lets the whole window leave before the first response arrives.
                cluster.holdDisk(0, true);
                final CompletableFuture<Void> resumed = new CompletableFuture<>();
                final CompletableFuture<Void> paused = new CompletableFuture<>();
                final List<CompletableFuture<CommandResult>> responses = new ArrayList<>();
                cancel(gateway).thenRun(() -> {
                    paused.complete(null);
                    resumed.join();
                });
                while (responses.size() < WINDOW - 1) {
                    responses.add(cancel(gateway));
                }
                cluster.holdDisk(0, false);
                try {
                    await("the client pauses", paused::isDone);
                    other.journalEnd(TIMEOUT_NS).join();
                } finally {
                    resumed.complete(null);
                }

                responses.forEach(CompletableFuture::join);
                assertThat(cluster.node(0).facts().egressDropped()).isZero();
            }
        }
    }

    private static CompletableFuture<CommandResult> cancel(final ClusterClient gateway) {
        final DirectBuffer command = TestCommands.cancelOrder(FIRST_ACCOUNT, 1).buffer();
        return gateway.send(command, 0, command.capacity(), TIMEOUT_NS);
    }

    private static ClusterClient connect(final ExchangeTestCluster cluster, final int window) {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = cluster.members();
        ctx.key = cluster.gatewayKey();
        ctx.aeronDirectoryName = cluster.clientAeronDirectoryName();
        ctx.numbersCommands = window > 2;
        ctx.windowSize = window;
        // A resend would be answered too, and fill the buffer twice.
        ctx.resendIntervalNs = TimeUnit.SECONDS.toNanos(5);
        return ClusterClient.launch(ctx);
    }
}
