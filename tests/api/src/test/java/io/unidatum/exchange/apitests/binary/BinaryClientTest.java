package io.unidatum.exchange.apitests.binary;

import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader.Result;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryEventListener;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryQueryListener;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.LogonDecoder;
import io.unidatum.exchange.sbe.session.LogonEncoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the parts of the Java client that depend on how a real exchange responds. */
@Slow
class BinaryClientTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(44);

    private static final long ACCOUNT = 44009;
    private static final int BTC_USD = 442;
    /** More events than may be on their way to the event loops. */
    private static final int BACKLOG = 20_000;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(25);

    private final int port = SANDBOX.sharedGateway().binaryPort();
    private final BinaryClientContext ctx = new BinaryClientContext().testAccount(ACCOUNT);

    @Test
    void shouldPlaceNoOrderAfterAMassCancelEvenIfTheOldGatewayDeliversItLater() throws Exception {
        final UnsafeBuffer executed = order("executed");
        final UnsafeBuffer delayed = order("delayed");
        final CommandEncoder massCancel = new CommandEncoder().newRequestId();
        massCancel.massCancel();
        try (CutLine line = new CutLine(port);
                BinaryTrader maker = new BinaryTrader(ctx, line.port(), port);
                RawBinaryClient oldGateway = new RawBinaryClient(port)) {
            oldGateway.write(oldGateway.logon(0, null, ACCOUNT)).next();
            maker.loggedOn();
            line.silence();
            final CompletableFuture<Result> first = maker.submit(executed);
            final CompletableFuture<Result> second = maker.submit(delayed);
            final CompletableFuture<Result> cancel =
                    maker.submit(new UnsafeBuffer(massCancel.buffer(), 0, massCancel.length()));
            final long orderId = deliver(oldGateway, executed).orderId();
            line.cut();

            assertThat(cancel.join().reason()).isEqualTo(RejectReason.NONE);
            assertThat(deliver(oldGateway, delayed).rejectReason()).isEqualTo(RejectReason.REQUEST_ID_REUSED);
            assertThat(first.join().orderId()).isEqualTo(orderId);
            assertThat(second.join().failure()).isEqualTo(BinaryFailure.NO_EFFECT);
            assertThat(query(result -> maker.client().queryOpenOrders(TIMEOUT_NS, result)))
                    .isEmpty();
            assertThat(query(result -> maker.client().queryOrder("executed", TIMEOUT_NS, result)))
                    .containsExactly(orderId + " CANCELLED");
        }
    }

    @Test
    void shouldLeaveTheConnectionToTheClientThatTookItOver() throws Exception {
        final CompletableFuture<LogoutReason> reason = new CompletableFuture<>();
        final BinaryClientContext replaced = new BinaryClientContext()
                .gateways(List.of(new GatewayAddress("localhost", port)))
                .testAccount(ACCOUNT)
                .cancelOnDisconnect(4711, 0)
                .eventListener(new BinaryEventListener() {
                    @Override
                    public void onLoggedOut(final LogoutReason code, final String text) {
                        reason.complete(code);
                    }
                });
        try (BinaryClient old = BinaryClient.launch(replaced)) {
            assertThat(old.awaitLoggedOn(TIMEOUT_NS, TimeUnit.NANOSECONDS)).isTrue();
            try (BinaryTrader standby = new BinaryTrader(ctx.cancelOnDisconnect(4711, 0), port)) {
                assertThat(reason.join()).isEqualTo(LogoutReason.SUPERSEDED);
                final long orderId = standby.call(order("kept")).orderId();

                assertThat(old.logOut(TIMEOUT_NS, TimeUnit.NANOSECONDS)).isFalse();
                assertThat(query(result -> standby.client().queryOrder(orderId, TIMEOUT_NS, result)))
                        .containsExactly(orderId + " NEW");
                assertThat(standby.client().logOut(TIMEOUT_NS, TimeUnit.NANOSECONDS))
                        .isTrue();
            }
        }
    }

    @Test
    void shouldStayOutIfItWasDisconnectedDuringTheTakeover() throws Exception {
        try (CutLine line = new CutLine(port)) {
            final BinaryTrader old = new BinaryTrader(contextOf(4712), line.port()).loggedOn();
            try {
                line.cut();
                line.mend();
                await("its own reconnect").until(() -> old.client().status().logons() == 2);
                line.cut();

                try (BinaryTrader standby = new BinaryTrader(contextOf(4712), port).loggedOn()) {
                    line.mend();

                    await().until(() -> old.lastLogout != null || standby.lastLogout != null);
                    assertThat(old.lastLogout).isEqualTo(LogoutReason.SUPERSEDED);
                    assertThat(standby.call(order("of-standby")).reason()).isEqualTo(RejectReason.NONE);
                    assertThat(standby.client().status().logons()).isEqualTo(1);
                }
            } finally {
                old.client().abandon();
            }
        }
    }

    @Test
    void shouldAcceptTheShorterLogonOfAReleasedClient() throws Exception {
        try (RawBinaryClient released = new RawBinaryClient(port)) {
            final int blockLength = LogonDecoder.fencingTokenEncodingOffset();
            final UnsafeBuffer logon = new UnsafeBuffer(released.logon(0, null, ACCOUNT));
            final MessageHeaderEncoder header = new MessageHeaderEncoder();
            new LogonEncoder()
                    .wrapAndApplyHeader(logon, SimpleOpenFraming.HEADER_LENGTH, header)
                    .cancelOnDisconnect(BooleanType.TRUE);
            header.blockLength(blockLength).version(1);
            final int length = SimpleOpenFraming.HEADER_LENGTH + header.encodedLength() + blockLength;
            SimpleOpenFraming.put(logon, 0, length);

            released.write(Arrays.copyOf(logon.byteArray(), length));

            assertThat(released.next().templateId()).isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
        }
    }

    @Test
    void shouldReconnectAndCancelWhileTheGatewaysEventsAreLate() throws Exception {
        try (EdgeGateway gateway = SANDBOX.gateway(settings -> settings.binary.port = 0);
                CutLine line = new CutLine(gateway.binaryPort());
                BinaryTrader maker = new BinaryTrader(contextOf(4713).eventsAfter(0), line.port()).loggedOn()) {
            await().until(() -> maker.heard.contains("start SNAPSHOT"));
            final CompletableFuture<Void> release = new CompletableFuture<>();
            final long orderId;
            try {
                holdEvents(gateway, release);
                orderId = maker.call(order("unseen")).orderId();
                await().until(() -> gateway.readModel().lateness() != null);
                assertThat(answerToLogonWithEvents(gateway)).isEqualTo(LogoutReason.EVENTS_UNAVAILABLE);

                line.cut();
                line.mend();

                assertThat(maker.call(BinaryTrader.cancel(orderId)).status()).isEqualTo(OrderStatus.CANCELLED);
                assertThat(maker.heard).noneMatch(event -> event.startsWith("order " + orderId + " "));
            } finally {
                release.complete(null);
            }
            await().until(() ->
                    maker.heard.stream().anyMatch(event -> event.startsWith("order " + orderId + " CANCELLED")));
        }
    }

    private static BinaryClientContext contextOf(final long connectionId) {
        return new BinaryClientContext()
                .testAccount(ACCOUNT)
                .heartbeatIntervalMs(60_000)
                .cancelOnDisconnect(connectionId, TIMEOUT_NS);
    }

    /** Stops the view from following the journal, as an event loop does that cannot keep up with it. */
    private static void holdEvents(final EdgeGateway gateway, final CompletableFuture<Void> release) {
        gateway.restLoop().runOnContext(turn -> release.join());
        final ReadModel readModel = gateway.readModel();
        readModel
                .execute(() -> IntStream.range(0, BACKLOG).forEach(item -> readModel.admitList(1)))
                .join();
    }

    private static LogoutReason answerToLogonWithEvents(final EdgeGateway gateway) throws IOException {
        try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort())) {
            final byte[] logon = client.logon(0, null, ACCOUNT);
            new LogonEncoder()
                    .wrapAndApplyHeader(
                            new UnsafeBuffer(logon), SimpleOpenFraming.HEADER_LENGTH, new MessageHeaderEncoder())
                    .eventsAfter(0);
            return RawMaker.decode(client.write(logon).next(), new LogoutDecoder())
                    .reason();
        }
    }

    private static UnsafeBuffer order(final String clientOrderId) {
        return BinaryTrader.order(BTC_USD, Side.BUY, 7 * ONE, clientOrderId);
    }

    private static CommandOutcomeDecoder deliver(final RawBinaryClient gateway, final UnsafeBuffer command) {
        return gateway.write(RawBinaryClient.framed(command, command.capacity()))
                .outcome();
    }

    private static List<String> query(final Predicate<BinaryQueryListener> query) {
        final Lines lines = new Lines();
        assertThat(query.test(lines)).isTrue();
        return lines.result.join();
    }

    private static final class Lines implements BinaryQueryListener {
        private final List<String> orders = new ArrayList<>();
        private final CompletableFuture<List<String>> result = new CompletableFuture<>();

        @Override
        public void onOrder(final OrderUpdateDecoder order) {
            orders.add(order.orderId() + " " + order.status());
        }

        @Override
        public void onComplete(final long sequence) {
            result.complete(orders);
        }

        @Override
        public void onFailure(final RejectCode code) {
            result.completeExceptionally(new AssertionError(code));
        }
    }
}
