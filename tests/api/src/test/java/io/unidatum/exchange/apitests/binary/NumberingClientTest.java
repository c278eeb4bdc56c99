package io.unidatum.exchange.apitests.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader.Result;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests a client that numbers its commands while the exchange's request store is full, and across a restore. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class NumberingClientTest {
    private static final BackupCipher CIPHER = new BackupCipher("a key");
    private static final int STORED_REQUESTS = 1;

    @AutoClose
    private final Exchange exchange = Exchange.launchForBackup();

    @Test
    @SuppressWarnings("try")
    void shouldTradeWhileTheRequestStoreIsFull() throws Exception {
        try (EdgeGateway gateway = gateway();
                BinaryTrader released = new BinaryTrader(new BinaryClientContext(), gateway.binaryPort())) {
            exchange.operate(TestCommands.setCapacity(Capacity.NONE.with(Resource.REQUESTS, STORED_REQUESTS)));
            released.loggedOn();
            await().until(() -> released.call(order()).reason() == RejectReason.OVERLOADED);

            try (BinaryTrader maker = new BinaryTrader(numbering(), gateway.binaryPort())) {
                await().until(maker.client()::isNumbering);
                for (int i = 0; i < 20; i++) {
                    assertThat(maker.call(order()).status()).isEqualTo(OrderStatus.NEW);
                }
            }
            assertThat(released.call(order()).reason()).isEqualTo(RejectReason.OVERLOADED);
        }
    }

    @Test
    @SuppressWarnings("try")
    void shouldOpenAnotherEpochAfterARestore(@TempDir final Path folder) throws Exception {
        try (EdgeGateway before = gateway();
                CutLine line = new CutLine(before.binaryPort());
                BinaryTrader maker = new BinaryTrader(numbering(), line.port())) {
            await().until(maker.client()::isNumbering);
            final long earlier = maker.call(order()).orderId();
            line.cut();
            before.close();
            backUpAndRestore(folder);

            line.redirect(gateway().binaryPort());
            maker.loggedOn();
            final List<CompletableFuture<Result>> outcomes =
                    List.of(maker.submit(order()), maker.submit(order()), maker.submit(BinaryTrader.cancel(earlier)));

            assertThat(outcomes.stream().map(outcome -> outcome.join().reason()))
                    .as("all are executed, and the restore has cancelled the earlier order")
                    .containsExactly(RejectReason.NONE, RejectReason.NONE, RejectReason.UNKNOWN_ORDER);
            assertThat(outcomes.get(0).join().lastSequence())
                    .isLessThan(outcomes.get(1).join().lastSequence());
            await().until(maker.client()::isNumbering);
        }
    }

    private void backUpAndRestore(final Path folder) throws Exception {
        final ExchangeTestCluster cluster = exchange.cluster();
        final Path backup = new NodeBackup(
                        cluster.members(),
                        folder,
                        CIPHER,
                        cluster.clientAeronDirectoryName() + "-backup",
                        "127.0.0.1",
                        () -> false)
                .take();
        exchange.stopPublisher();
        cluster.stopAll();
        IoUtil.delete(cluster.dataDir(0).toFile(), false);
        new BackupRestore(backup, CIPHER).restore(cluster.dataDir(0));
        cluster.startAll();
        cluster.awaitLeader();
    }

    private EdgeGateway gateway() {
        final EdgeGateway gateway = exchange.startGateway(ctx -> ctx.binary.port = 0);
        await().until(() -> new RestClient(gateway.restPort()).get("/health").status() == 200);
        return gateway;
    }

    private static BinaryClientContext numbering() {
        return new BinaryClientContext().numberCommands(true);
    }

    private static UnsafeBuffer order() {
        return BinaryTrader.order(Side.BUY, BinaryTrader.ONE, "");
    }
}
