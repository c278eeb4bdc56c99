package io.unidatum.exchange.client;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a mass cancel that outlasts every session timeout. A slowed journal simulates the time that cancelling millions
 * of orders would take.
 */
@Slow
@Timeout(180)
class LargeCommandTest implements JournalHandler {
    private static final int ORDERS = 150_000;
    private static final int ACCOUNTS = 20;
    private static final int WINDOW = 1_000;
    private static final long SESSION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SLOW_PERIOD_NS = SESSION_TIMEOUT_NS * 13 / 10;

    /** Limits the journal to 330 KB/s, so the command outlasts the slow period even at 15 bytes per event. */
    private static final Duration FRAME_DELAY = Duration.ofMillis(25);

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);
    private static final long CENT = 1_000_000L;

    private long readSequence;

    @Test
    void shouldKeepSessionsAndReadersDuringAMassCancel() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1, this::configure)) {
            // Later versions slice this command. Their large auctions and firms' cancels are still one log entry.
            cluster.bootstrap(ACCOUNTS, EncodingVersions.CAPACITY);
            final JournalAccess journal =
                    new JournalAccess(cluster.members(), cluster.clientAeronDirectoryName(), "127.0.0.1");
            try (ClusterClient gateway = connect(cluster, cluster.gatewayKey());
                    ClusterClient operator = connect(cluster, cluster.operatorKey());
                    JournalReader reader = new JournalReader(journal.readerContext(JournalPoint.START, this))) {
                placeOrders(gateway);
                readTo(reader, operator.journalEnd(TIMEOUT_NS).join());
                final long gatewaySession = gateway.clusterSessionId();
                final long operatorSession = operator.clusterSessionId();

                cluster.delayWrites(FRAME_DELAY);
                final CompletableFuture<CommandResult> response = cancelAll(operator);
                final long startNs = System.nanoTime();
                await("the session timeout to pass", () -> {
                    reader.doWork();
                    return System.nanoTime() - startNs > SLOW_PERIOD_NS;
                });
                assertThat(response).isNotDone();
                cluster.delayWrites(Duration.ZERO);
                await("the response", () -> {
                    reader.doWork();
                    return response.isDone();
                });

                final CommandResult result = response.join();
                assertThat(result.lastSequence() - result.firstSequence() + 1).isEqualTo(ORDERS);
                readTo(reader, gateway.journalEnd(TIMEOUT_NS).join());
                assertThat(gateway.clusterSessionId()).isEqualTo(gatewaySession);
                assertThat(operator.clusterSessionId()).isEqualTo(operatorSession);
            }
        }
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {}

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        readSequence = lastSequence;
    }

    private void configure(final ExchangeNodeContext ctx) {
        // This gives the archive its own thread, so that the delay does not hold up the consensus module.
        ctx.fileSyncLevel = 1;
        // The default window would take all of the command's events without making the state machine wait.
        ctx.ipcWindowLength = 64 * 1024;
        ctx.election.sessionTimeoutNs = SESSION_TIMEOUT_NS;
    }

    private void readTo(final JournalReader reader, final long sequence) {
        await("the reader to reach the journal's end", () -> {
            int work;
            do {
                work = reader.doWork();
            } while (work > 0);
            return readSequence >= sequence;
        });
    }

    private static void placeOrders(final ClusterClient gateway) {
        final List<CompletableFuture<CommandResult>> responses = new ArrayList<>();
        // Random prices and quantities make the events pack badly.
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < ORDERS; i++) {
            final long price = random.nextLong(100, 1_000) * CENT;
            final long quantity = random.nextLong(100, 2_000) * CENT;
            final DirectBuffer order = TestCommands.limitOrder(
                            FIRST_ACCOUNT + i % ACCOUNTS, DEC_USD, Side.BUY, price, quantity)
                    .buffer();
            responses.add(gateway.send(order, 0, order.capacity(), TIMEOUT_NS));
            if (responses.size() == WINDOW) {
                assertThat(responses).allMatch(response -> response.join().accepted());
                responses.clear();
            }
        }
    }

    private static CompletableFuture<CommandResult> cancelAll(final ClusterClient operator) {
        final CommandEncoder command =
                new CommandEncoder().newRequestId().validUntil(operator.clusterTimeNs() + TimeUnit.SECONDS.toNanos(25));
        command.massCancel().instrumentId(0).side(Side.NULL_VAL);
        return operator.send(command.buffer(), 0, command.length(), TIMEOUT_NS);
    }

    private static ClusterClient connect(final ExchangeTestCluster cluster, final Ed25519Key key) {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = cluster.members();
        ctx.key = key;
        ctx.aeronDirectoryName = cluster.clientAeronDirectoryName();
        return ClusterClient.launch(ctx);
    }
}
