package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderContext;
import io.unidatum.exchange.client.journal.StateImage;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.ViewText;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ClusterClientTest {
    private static final long ONE = 100_000_000L;
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private static ExchangeTestCluster cluster;
    private static ClientDriver driver;

    @BeforeAll
    static void launch() {
        cluster = ExchangeTestCluster.launch(3);
        cluster.bootstrap(2);
        driver = ClientDriver.launch(new ClientDriverContext());
    }

    @AfterAll
    static void close() {
        CloseHelper.quietCloseAll(driver, cluster);
    }

    @Test
    void shouldReportResultsAndTheStateOfTheCluster() {
        try (ClusterClient client = client(cluster.gatewayKey())) {
            final CommandResult rested = call(client, order(Side.BUY, ONE, ONE));
            assertThat(rested.accepted()).isTrue();
            assertThat(rested.orderStatus()).isEqualTo(OrderStatus.NEW);
            assertThat(rested.lastSequence()).isGreaterThanOrEqualTo(rested.firstSequence());

            final CommandResult refused = call(client, order(Side.BUY, 1_000_000 * ONE, 100 * ONE));
            assertThat(refused.rejectReason()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);

            assertThat(client.journalEnd(TIMEOUT_NS).join()).isGreaterThanOrEqualTo(rested.lastSequence());

            final ClusterClientStatus status = client.status();
            assertThat(status.connected()).isTrue();
            assertThat(status.leaderMemberId()).isEqualTo(cluster.awaitLeader());
            assertThat(status.lastSequence()).isGreaterThanOrEqualTo(rested.lastSequence());
            await().until(() -> client.status().pendingCommands() == 0);
            assertThat(status.problem()).isEmpty();
            final long wallNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
            assertThat(client.clusterTimeNs())
                    .isBetween(wallNs - TimeUnit.SECONDS.toNanos(5), wallNs + TimeUnit.SECONDS.toNanos(5));
        }
    }

    @Test
    void shouldExecuteABatchOfManyDatagramsOnce() {
        final TestCommands.Command[] commands = new TestCommands.Command[ClusterClient.MAX_BATCH_COMMANDS];
        Arrays.setAll(commands, i -> order(Side.BUY, (1 + i) * ONE / 100, ONE));
        final UnsafeBuffer batch = behindEachOther(commands);
        assertThat(batch.capacity()).isGreaterThan(7 * 1408);
        try (ClusterClient client = client(cluster.gatewayKey())) {
            final List<CommandResult> first = sendBatch(client, batch);
            assertThat(first).hasSize(commands.length).allMatch(CommandResult::accepted);
            for (int i = 1; i < commands.length; i++) {
                assertThat(first.get(i).orderId()).isEqualTo(first.get(0).orderId() + i);
                assertThat(first.get(i).requestIdLow()).isEqualTo(commands[i].requestIdLow());
            }
            final List<CommandResult> again = sendBatch(client, batch);
            assertThat(again).allMatch(CommandResult::replayed);
            assertThat(again.stream().map(CommandResult::orderId))
                    .isEqualTo(first.stream().map(CommandResult::orderId).toList());
        }
    }

    @Test
    void shouldReplaceAsManyQuotesAsThereMayBe() {
        try (ClusterClient client = client(cluster.gatewayKey())) {
            final CommandResult placed = call(
                    client,
                    TestCommands.massQuote(
                            ACCOUNT, ExchangeTestCluster.DEC_USD, Side.SELL, ONE, 500 * ONE, ONE / 100, 64));
            assertThat(placed.accepted()).isTrue();
            assertThat(placed.lastSequence() - placed.firstSequence() + 1).isEqualTo(2 * 64);
            final CommandResult withdrawn = call(
                    client, TestCommands.massQuote(ACCOUNT, ExchangeTestCluster.DEC_USD, Side.SELL, ONE, ONE, ONE, 0));
            assertThat(withdrawn.lastSequence() - withdrawn.firstSequence() + 1).isEqualTo(64);
        }
    }

    @Test
    void shouldCancelAConnectionsOrdersOnceItsGatewayIsGoneForLongerThanItsGrace() {
        // Use a separate cluster, because this test advances the clock.
        try (ExchangeTestCluster own = ExchangeTestCluster.launch(1)) {
            own.bootstrap(1);
            final CommandResult order;
            try (ClusterClient client = ClusterClient.launch(context(own, own.gatewayKey()))) {
                assertThat(call(
                                        client,
                                        TestCommands.setConnection(
                                                ACCOUNT, 7, TimeUnit.SECONDS.toNanos(1), ConnectionState.OPEN))
                                .accepted())
                        .isTrue();
                order = call(client, TestCommands.under(7, order(Side.BUY, ONE, ONE)));
                assertThat(order.accepted()).isTrue();
            }
            ExchangeTestCluster.await("the end of the session", () -> Integer.valueOf(0)
                    .equals(own.node(0).health().toMap().get("sessions")));
            own.awaitSameJournals();

            // Send no command, so that only the cluster's timer can advance the engine's time.
            own.advanceTime(Duration.ofSeconds(12));

            final ExchangeView view = new ExchangeView();
            follow(own, JournalPoint.START, view, order.lastSequence() + 3);
            assertThat(view.order(order.orderId()).cancelReason()).isEqualTo(CancelReason.DISCONNECT);
        }
    }

    @Test
    @Slow
    void shouldIssueItsOwnQueriesWhenIdle() {
        try (ClusterClient client = client(cluster.gatewayKey())) {
            await().until(() -> client.status().connected());
            final long session = client.clusterSessionId();

            // The test sends no commands here, so any new response must be to the client's keep-alive query.
            for (int i = 0; i < 2; i++) {
                final long ageNs = await().until(
                                () -> client.status().lastAnswerAgeNs(),
                                age -> age > TimeUnit.MILLISECONDS.toNanos(500));
                await().until(() ->
                        client.status().connected() && client.status().lastAnswerAgeNs() < ageNs);
            }
            assertThat(client.clusterSessionId()).isEqualTo(session);
        }
    }

    @Test
    void shouldGiveTheSameBytesTheSameOutcome() {
        try (ClusterClient client = client(cluster.gatewayKey())) {
            final TestCommands.Command command = order(Side.BUY, ONE, ONE);
            final List<CompletableFuture<CommandResult>> futures = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                futures.add(client.send(command.buffer(), 0, command.buffer().capacity(), TIMEOUT_NS));
            }
            final CommandResult first = futures.get(0).join();
            assertThat(first.accepted()).isTrue();
            assertThat(first.replayed()).isFalse();
            for (final CompletableFuture<CommandResult> future : futures.subList(1, 3)) {
                assertThat(future.join().replayed()).isTrue();
                assertThat(future.join().orderId()).isEqualTo(first.orderId());
            }
        }
    }

    @Test
    void shouldPassOnTheRejectForAnUnknownKey() {
        try (ClusterClient client = client(Ed25519Key.generate())) {
            assertThat(call(client, order(Side.BUY, ONE, ONE)).rejectReason()).isEqualTo(RejectReason.NOT_AUTHORISED);
        }
    }

    @Test
    void shouldReportBackPressureWhenWindowIsFull() {
        final ClusterClientContext ctx = context(cluster, cluster.gatewayKey());
        ctx.windowSize = 2;
        try (ClusterClient client = ClusterClient.launch(ctx)) {
            final List<CompletableFuture<CommandResult>> futures = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                final UnsafeBuffer buffer = order(Side.BUY, ONE, ONE).buffer();
                futures.add(client.send(buffer, 0, buffer.capacity(), TIMEOUT_NS));
            }
            int refused = 0;
            for (final CompletableFuture<CommandResult> future : futures) {
                try {
                    assertThat(future.get().accepted()).isTrue();
                } catch (final ExecutionException ex) {
                    assertThat(((CommandFailedException) ex.getCause()).failure())
                            .isEqualTo(CommandFailure.BACK_PRESSURED);
                    refused++;
                } catch (final InterruptedException ex) {
                    throw new AssertionError(ex);
                }
            }
            assertThat(refused).isBetween(1, 48);
        }
    }

    @Test
    void shouldRejectAnInvalidCommand() {
        try (ClusterClient client = client(cluster.gatewayKey())) {
            final UnsafeBuffer nonsense = new UnsafeBuffer(new byte[100]);
            assertThatThrownBy(() -> client.call(nonsense, 0, 100, TIMEOUT_NS))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> client.call(nonsense, 0, 10, TIMEOUT_NS))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldLoadASnapshotThatAnOperatorAskedForAndFollowTheJournalBehindIt() throws Exception {
        try (ClusterClient gateway = client(cluster.gatewayKey());
                ClusterClient operator = client(cluster.operatorKey())) {
            assertThatThrownBy(() -> gateway.requestSnapshot(TIMEOUT_NS).get())
                    .hasCauseInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("UNAUTHORISED");

            final CommandResult before = call(gateway, order(Side.SELL, 100 * ONE, 3 * ONE));
            operator.requestSnapshot(TIMEOUT_NS).get();
            final ExchangeView view = new ExchangeView();
            final Optional<JournalPoint> point = await().until(
                            () -> StateImage.load(journal(), view),
                            image -> image.isPresent() && image.get().sequence() >= before.lastSequence());
            final long imageSequence = point.orElseThrow().sequence();
            assertThat(view.sequence()).isEqualTo(imageSequence);
            assertThat(view.order(before.orderId()).leaves()).isEqualTo(3 * ONE);

            final CommandResult after = call(gateway, order(Side.SELL, 100 * ONE, 4 * ONE));
            final ExchangeView fromTheBeginning = new ExchangeView();
            follow(cluster, point.orElseThrow(), view, after.lastSequence());
            follow(cluster, JournalPoint.START, fromTheBeginning, after.lastSequence());
            assertThat(view.order(after.orderId()).leaves()).isEqualTo(4 * ONE);
            assertThat(ViewText.of(view)).isEqualTo(ViewText.of(fromTheBeginning));
        }
    }

    private static void follow(
            final ExchangeTestCluster source, final JournalPoint from, final ExchangeView view, final long until) {
        final JournalReaderContext ctx = new JournalReaderContext();
        ctx.members = source.members();
        ctx.aeronDirectoryName = driver.aeronDirectoryName();
        ctx.startAfter = from;
        ctx.handler = view;
        ctx.feeds = 2;
        try (JournalReader reader = new JournalReader(ctx)) {
            await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
                reader.doWork();
                return view.sequence() >= until;
            });
        }
    }

    private static JournalAccess journal() {
        return new JournalAccess(cluster.members(), driver.aeronDirectoryName(), "127.0.0.1");
    }

    private static ClusterClientContext context(final ExchangeTestCluster target, final Ed25519Key key) {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = target.members();
        ctx.driver = driver;
        ctx.key = key;
        return ctx;
    }

    private static ClusterClient client(final Ed25519Key key) {
        return ClusterClient.launch(context(cluster, key));
    }

    private static TestCommands.Command order(final Side side, final long price, final long quantity) {
        return TestCommands.limitOrder(ACCOUNT, ExchangeTestCluster.DEC_USD, side, price, quantity);
    }

    private static UnsafeBuffer behindEachOther(final TestCommands.Command... commands) {
        final UnsafeBuffer buffer =
                new UnsafeBuffer(new byte[commands.length * commands[0].buffer().capacity()]);
        int length = 0;
        for (final TestCommands.Command command : commands) {
            buffer.putBytes(length, command.buffer(), 0, command.buffer().capacity());
            length += command.buffer().capacity();
        }
        return buffer;
    }

    private static List<CommandResult> sendBatch(final ClusterClient client, final UnsafeBuffer batch) {
        final FutureOutcome[] outcomes = new FutureOutcome[Batches.count(batch, 0, batch.capacity())];
        Arrays.setAll(outcomes, i -> new FutureOutcome());
        assertThat(client.submitBatch(batch, 0, batch.capacity(), TIMEOUT_NS, outcomes))
                .isTrue();
        return Arrays.stream(outcomes).map(outcome -> outcome.future.join()).toList();
    }

    private static CommandResult call(final ClusterClient client, final TestCommands.Command command) {
        return client.call(command.buffer(), 0, command.buffer().capacity(), TIMEOUT_NS);
    }
}
