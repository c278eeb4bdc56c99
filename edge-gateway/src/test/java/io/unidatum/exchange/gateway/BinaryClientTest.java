package io.unidatum.exchange.gateway;

import static io.unidatum.exchange.gateway.BinaryTrader.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryEventListener;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryQueryListener;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.gateway.BinaryTrader.Result;
import io.unidatum.exchange.node.CutLine;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the parts of the Java client that depend on how a real exchange responds. */
class BinaryClientTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(44);

    private static final long ACCOUNT = 44009;
    private static final int BTC_USD = 442;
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
