package io.unidatum.exchange.apitests.binary;

import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.cancel;
import static io.unidatum.exchange.apitests.fixtures.RawBinaryClient.framed;
import static io.unidatum.exchange.apitests.fixtures.RawBinaryClient.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader.Result;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the commands that binary clients number themselves, over two gateways. */
class NumberedCommandsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(71);

    private static final long ACCOUNT = 71009;
    private static final int BTC_USD = 712;
    private static final int WINDOW = 64;

    private static EdgeGateway first;
    private static EdgeGateway second;

    @BeforeAll
    static void start() {
        first = SANDBOX.sharedGateway();
        second = SANDBOX.gateway(ctx -> ctx.binary.port = 0);
    }

    @AfterEach
    void cancelAll() {
        assertThat(SANDBOX.rest().as(ACCOUNT).delete("/api/v1/orders?all=true").status())
                .isEqualTo(200);
    }

    @Test
    void shouldExecuteARetryAtAnotherGatewayOnce() throws IOException {
        try (RawBinaryClient here = logOn(first, ACCOUNT);
                RawBinaryClient there = logOn(second, ACCOUNT)) {
            final UnsafeBuffer order = order("");
            final byte[] frame = numbered(openSender(here), 1, order);

            final CommandOutcomeDecoder placed = here.write(frame).outcome();
            final CommandOutcomeDecoder again = there.write(frame).outcome();

            assertThat(placed.orderStatus()).isEqualTo(OrderStatus.NEW);
            assertThat(again.orderId()).isEqualTo(placed.orderId());
            assertThat(again.replayed()).isEqualTo(BooleanType.TRUE);
            assertThat(again.requestIdLow()).isEqualTo(requestIdLow(order));
            assertThat(openOrders()).isEqualTo(1);
        }
    }

    @Test
    @Slow
    void shouldLimitTheSendersThatAFirmOpensOverAllItsSessions() throws IOException {
        final long account = ACCOUNT - 4;
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
                    ctx.binary.port = 0;
                    ctx.nanoClock = () -> 0;
                });
                RawBinaryClient flooding = logOn(gateway, account);
                RawBinaryClient other = logOn(gateway, account)) {
            for (int round = 0; round < 5; round++) {
                for (int i = 0; i < 100; i++) {
                    final UnsafeBuffer invalid =
                            encode(command -> command.openSender().window(0));
                    flooding.write(framed(invalid, invalid.capacity()));
                }
                for (int i = 0; i < 100; i++) {
                    assertThat(flooding.outcome().rejectReason()).isEqualTo(RejectReason.INVALID_LIMIT);
                }
            }

            final UnsafeBuffer command = openSender();
            assertThat(other.write(framed(command, command.capacity())).reject())
                    .isEqualTo(RejectCode.RATE_LIMITED);
        }
    }

    @Test
    void shouldRejectAnOrderThatItsCancelHasOvertaken() throws IOException {
        try (RawBinaryClient slow = logOn(first, ACCOUNT);
                RawBinaryClient quick = logOn(second, ACCOUNT)) {
            final long epoch = openSender(slow);

            assertThat(send(quick, epoch, 2, cancelOf("late"))).isEqualTo(RejectReason.UNKNOWN_ORDER);
            assertThat(send(slow, epoch, 1, order("late"))).isEqualTo(RejectReason.PASSED_OVER);
            assertThat(send(quick, epoch, 1, order("late"))).isEqualTo(RejectReason.PASSED_OVER);
            assertThat(openOrders()).isZero();
        }
    }

    @Test
    void shouldNotExecuteANumberBelowTheWindow() throws IOException {
        try (RawBinaryClient client = logOn(first, ACCOUNT)) {
            final long epoch = openSender(client);
            final UnsafeBuffer order = order("");
            send(client, epoch, 1, order);

            send(client, epoch, WINDOW, cancelOf("none"));
            assertThat(send(client, epoch, 1, order)).isEqualTo(RejectReason.NONE);
            send(client, epoch, WINDOW + 1, cancelOf("none"));
            assertThat(send(client, epoch, 1, order)).isEqualTo(RejectReason.IN_DOUBT);
            assertThat(openOrders()).isEqualTo(1);
        }
    }

    @Test
    void shouldLetNoOtherAccountOrKeyUseAnEpoch() throws IOException {
        final long key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        try (RawBinaryClient owner = logOn(first, ACCOUNT);
                RawBinaryClient otherAccount = logOn(first, ACCOUNT - 1);
                RawBinaryClient otherKey = logOn(first, key, 0)) {
            final long epoch = openSender(owner);
            send(owner, epoch, 1, order(""));

            for (final RawBinaryClient stranger : List.of(otherAccount, otherKey)) {
                final CommandOutcomeDecoder outcome =
                        stranger.write(numbered(epoch, 1, order(""))).outcome();
                assertThat(outcome.rejectReason()).isEqualTo(RejectReason.IN_DOUBT);
                assertThat(outcome.orderId()).isZero();
                assertThat(send(stranger, epoch, 9, order(""))).isEqualTo(RejectReason.IN_DOUBT);
            }
            assertThat(send(owner, epoch, 2, order(""))).isEqualTo(RejectReason.NONE);
            assertThat(openOrders()).isEqualTo(2);
        }
    }

    @Test
    void shouldTreatACommandWithoutANumberAsBeforeEvenIfItsRequestIdLooksLikeOne() throws IOException {
        try (RawBinaryClient client = logOn(first, ACCOUNT)) {
            final long epoch = openSender(client);
            send(client, epoch, 2, cancelOf("none"));
            final UnsafeBuffer order = order("");
            new NewOrderEncoder()
                    .wrap(order, MessageHeaderDecoder.ENCODED_LENGTH)
                    .header()
                    .requestIdHigh(epoch)
                    .requestIdLow(1);
            final byte[] frame = framed(order, order.capacity());

            assertThat(client.write(frame).outcome().orderStatus()).isEqualTo(OrderStatus.NEW);
            assertThat(client.write(frame).outcome().replayed()).isEqualTo(BooleanType.TRUE);
            assertThat(send(client, epoch, 1, order)).isEqualTo(RejectReason.PASSED_OVER);
        }
    }

    @Test
    void shouldNameTheClientsRequestIdWhenItRefusesANumberedCommand() throws IOException {
        final long readOnly = SANDBOX.exchange().createApiKey(ACCOUNT, false, true);
        try (RawBinaryClient client = logOn(first, readOnly, 0)) {
            final UnsafeBuffer order = order("");

            final RejectDecoder reject = new RejectDecoder()
                    .wrapAndApplyHeader(
                            client.write(numbered(5, 1, order)).next().buffer(), 0, new MessageHeaderDecoder());

            assertThat(reject.code()).isEqualTo(RejectCode.TRADE_NOT_PERMITTED);
            assertThat(reject.requestIdLow()).isEqualTo(requestIdLow(order));
        }
    }

    @Test
    void shouldRefuseAnInvalidNumberedMessage() throws IOException {
        try (RawBinaryClient client = logOn(first, ACCOUNT)) {
            for (final long[] invalid : new long[][] {{0, 1}, {5, 0}, {5, -1}, {5, Long.MAX_VALUE}}) {
                assertThat(client.write(numbered(invalid[0], invalid[1], order("")))
                                .reject())
                        .isEqualTo(RejectCode.INVALID_REQUEST_ID);
            }
            assertThat(client.write(numbered(5, 1, openSender())).reject()).isEqualTo(RejectCode.COMMAND_NOT_ALLOWED);
            assertThat(client.write(numbered(5, 1, new UnsafeBuffer(new byte[0])))
                            .fatalReject())
                    .isEqualTo(RejectCode.BAD_MESSAGE);
        }
        try (RawBinaryClient client = logOn(first, ACCOUNT)) {
            final byte[] frame = numbered(5, 1, order(""));
            final int start = SimpleOpenFraming.HEADER_LENGTH;
            assertThat(client.write(numbered(5, 1, new UnsafeBuffer(frame, start, frame.length - start)))
                            .fatalReject())
                    .isEqualTo(RejectCode.BAD_MESSAGE);
        }
    }

    @Test
    void shouldKeepTheOrderOfAClientsCommandsAcrossAReconnect() throws Exception {
        try (CutLine line = new CutLine(first.binaryPort());
                BinaryTrader maker = new BinaryTrader(
                        new BinaryClientContext().testAccount(ACCOUNT).numberCommands(true),
                        line.port(),
                        second.binaryPort())) {
            await().until(maker.client()::isNumbering);
            final List<CompletableFuture<Result>> batch = maker.submitBatch(order("a"), order("b"));
            final long kept = batch.get(0).join().orderId();
            final long cancelled = batch.get(1).join().orderId();

            line.silence();
            final List<CompletableFuture<Result>> lost =
                    List.of(maker.submit(cancel(cancelled)), maker.submit(order("b")), maker.submit(cancelOf("b")));
            line.cut();

            assertThat(lost.stream().map(outcome -> outcome.join().status()))
                    .containsExactly(OrderStatus.CANCELLED, OrderStatus.NEW, OrderStatus.CANCELLED);
            assertThat(maker.client().status().gateway().port()).isEqualTo(second.binaryPort());
            assertThat(openOrders()).isEqualTo(1);
            assertThat(maker.call(cancel(kept)).status()).isEqualTo(OrderStatus.CANCELLED);
        }
    }

    private static RawBinaryClient logOn(final EdgeGateway gateway, final long account) throws IOException {
        return logOn(gateway, 0, account);
    }

    private static RawBinaryClient logOn(final EdgeGateway gateway, final long key, final long account)
            throws IOException {
        final RawBinaryClient client = new RawBinaryClient(gateway.binaryPort());
        final byte[] secret = key == 0 ? null : new ApiSecrets(Exchange.MASTER_SECRET).secretOf(key, 1);
        assertThat(client.write(client.logon(key, secret, account)).next().templateId())
                .isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
        return client;
    }

    private static long openSender(final RawBinaryClient client) {
        final UnsafeBuffer command = openSender();
        final CommandOutcomeDecoder outcome =
                client.write(framed(command, command.capacity())).outcome();
        assertThat(outcome.rejectReason()).isEqualTo(RejectReason.NONE);
        return outcome.orderId();
    }

    private static RejectReason send(
            final RawBinaryClient client, final long epoch, final long number, final UnsafeBuffer command) {
        return client.write(numbered(epoch, number, command)).outcome().rejectReason();
    }

    private static int openOrders() {
        SANDBOX.awaitSeen();
        return SANDBOX.rest()
                .as(ACCOUNT)
                .get("/api/v1/orders?status=open")
                .json()
                .required("orders")
                .size();
    }

    private static UnsafeBuffer order(final String clientOrderId) {
        return BinaryTrader.order(BTC_USD, Side.BUY, 7 * ONE, clientOrderId);
    }

    private static UnsafeBuffer cancelOf(final String clientOrderId) {
        return encode(command -> command.cancelOrder().clientOrderId(clientOrderId));
    }

    /** Names account 0, which would stand for the gateway itself if the gateway did not overwrite it. */
    private static UnsafeBuffer openSender() {
        return encode(command -> command.openSender().window(WINDOW));
    }

    private static UnsafeBuffer encode(final Consumer<CommandEncoder> encoding) {
        return new UnsafeBuffer(Exchange.command(0, encoding).buffer());
    }

    private static long requestIdLow(final UnsafeBuffer order) {
        return new NewOrderDecoder()
                .wrapAndApplyHeader(order, 0, new MessageHeaderDecoder())
                .header()
                .requestIdLow();
    }
}
