package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Deadline;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that an order without a grace period is cancelled when its client disconnects, but never because of a disk
 * stall, a restart or an election.
 */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class CancelOnDisconnectTest {
    private static final long ONE = 100_000_000L;
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final long CONNECTION = 7;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(25);
    private static final long TELLING_NS = TimeUnit.SECONDS.toNanos(5);
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    /** The time after which both a session and its gateway have timed out. */
    private static final int GATEWAY_GONE_S = 20;

    private ExchangeTestCluster cluster;
    private ClientDriver driver;
    private ClusterClient gateway;
    private CompletableFuture<Void> telling = CompletableFuture.completedFuture(null);
    private volatile long toldThrough = -1;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(gateway, driver, cluster);
    }

    /**
     * If a second session is lost, the report that it carried still executes and ties the connection to that session.
     * Resending the report only replays its outcome, so the third session needs a report of its own.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldKeepOrdersWhenTheLeadersDiskStalls(final int lostSessions) {
        launch();
        placeOrder();
        final long session = gateway.clusterSessionId();

        cluster.holdDisk(0, true);
        await("the loss of the sessions", () -> gateway.clusterSessionId() >= session + lostSessions);
        cluster.holdDisk(0, false);

        awaitReportInSessionAfter(session);
        passSeconds(GATEWAY_GONE_S / 2, gateway);
        await("the end of the old session", () -> health("sessions") == 1);
        passSeconds(GATEWAY_GONE_S, gateway);
        assertThat(health("openOrders")).isEqualTo(1);
    }

    /** A restarted node closes all sessions when it becomes leader. */
    @Test
    void shouldKeepOrdersWhenARestartedNodeLeads() {
        launch();
        placeOrder();
        final long session = gateway.clusterSessionId();
        cluster.abort(0);
        cluster.start(0);

        awaitReportInSessionAfter(session);
        passSeconds(GATEWAY_GONE_S, gateway);
        assertThat(health("openOrders")).isEqualTo(1);
    }

    @Test
    void shouldCancelOrdersWhenTheirGatewayIsGone() {
        launch();
        placeOrder();
        CloseHelper.quietClose(driver);

        final ClusterClientContext ctx = context();
        ctx.aeronDirectoryName = cluster.clientAeronDirectoryName();
        try (ClusterClient other = ClusterClient.launch(ctx)) {
            passSeconds(GATEWAY_GONE_S / 2, other);
            assertThat(health("openOrders")).isEqualTo(1);

            passSeconds(GATEWAY_GONE_S, other);
            assertThat(health("openOrders")).isZero();
        }
    }

    private void launch() {
        // Sync level 1 gives the archive its own thread, as in a durable deployment.
        cluster = ExchangeTestCluster.launch(1, ctx -> ctx.fileSyncLevel = 1);
        cluster.bootstrap(1);
        driver = ClientDriver.launch(new ClientDriverContext());
        final ClusterClientContext ctx = context();
        ctx.driver = driver;
        gateway = ClusterClient.launch(ctx);
    }

    private ClusterClientContext context() {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = cluster.members();
        ctx.key = cluster.gatewayKey();
        return ctx;
    }

    private void placeOrder() {
        await("the connection", () -> toldThrough != -1);
        call(order());
        await("the order in the node's health", () -> health("openOrders") == 1);
    }

    private static TestCommands.Command order() {
        return TestCommands.under(
                CONNECTION, TestCommands.limitOrder(ACCOUNT, ExchangeTestCluster.DEC_USD, Side.BUY, ONE, ONE));
    }

    /** Advances the cluster's clock, and keeps one client's session alive meanwhile. */
    private void passSeconds(final int seconds, final ClusterClient client) {
        for (int i = 0; i < seconds; i++) {
            cluster.advanceTime(Duration.ofSeconds(1));
            client.journalEnd(TIMEOUT_NS).join();
        }
        cluster.awaitSameJournals();
    }

    private void awaitReportInSessionAfter(final long lostSession) {
        await(
                "a report in the current session",
                () -> toldThrough != lostSession && toldThrough == gateway.clusterSessionId());
    }

    /** Waits for a condition. Meanwhile it reports the connection as open in each new session, as a gateway does. */
    private void await(final String what, final BooleanSupplier condition) {
        final Deadline deadline = Deadline.after(DEADLINE);
        while (!condition.getAsBoolean()) {
            assertThat(deadline.hasPassed()).as("waited in vain for %s", what).isFalse();
            final long session = gateway.clusterSessionId();
            if (session != toldThrough && telling.isDone()) {
                final TestCommands.Command open =
                        TestCommands.setConnection(ACCOUNT, CONNECTION, 0, ConnectionState.OPEN);
                telling = gateway.send(open.buffer(), 0, open.buffer().capacity(), TELLING_NS)
                        .thenAccept(result -> toldThrough = result.accepted() ? session : toldThrough);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private void call(final TestCommands.Command command) {
        final CommandResult result =
                gateway.call(command.buffer(), 0, command.buffer().capacity(), TIMEOUT_NS);
        assertThat(result.accepted()).as("%s", result).isTrue();
    }

    private long health(final String fact) {
        return ((Number) cluster.node(0).health().toMap().get(fact)).longValue();
    }
}
