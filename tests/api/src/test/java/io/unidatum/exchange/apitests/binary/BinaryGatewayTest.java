package io.unidatum.exchange.apitests.binary;

import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.cancel;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader.Result;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.CreateAccountEncoder;
import io.unidatum.exchange.sbe.order.NewOrderListEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.HeartbeatEncoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.TestCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests authentication, permitted commands and events on the binary port. */
class BinaryGatewayTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(12);

    private static final long ACCOUNT = 12009;
    private static final int BTC_USD = 122;
    private static final long PRICE = 7 * ONE;
    private static final String TAKE =
            "{\"symbol\":\"BTC12/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":9}";
    private static final ApiSecrets SECRETS = new ApiSecrets(Exchange.MASTER_SECRET);

    private static EdgeGateway gateway;
    private static RestClient rest;

    private final RestClient trader = rest.as(ACCOUNT);

    @BeforeAll
    static void start() {
        gateway = SANDBOX.sharedGateway();
        rest = SANDBOX.rest();
    }

    @AfterEach
    void cancelAll() {
        assertThat(trader.delete("/api/v1/orders?all=true").status()).isEqualTo(200);
    }

    @Test
    void shouldAlwaysActForKeysAccount() throws Exception {
        final long key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        try (BinaryTrader maker = new BinaryTrader(keyed(key), gateway.binaryPort())) {
            maker.loggedOn();
            final Result placed = maker.call(order(BTC_USD, Side.BUY, PRICE, "spoof"));
            assertThat(placed.reason()).isEqualTo(RejectReason.NONE);
            assertThat(placed.account()).isEqualTo(ACCOUNT);
            final List<CompletableFuture<Result>> batch = maker.submitBatch(
                    order(BTC_USD, Side.BUY, PRICE - ONE, "inner-1"), cancel(placed.orderId()), cancel(987_654_321));
            assertThat(batch.get(0).join().account()).isEqualTo(ACCOUNT);
            assertThat(batch.get(0).join().reason()).isEqualTo(RejectReason.NONE);
            assertThat(batch.get(1).join().status()).isEqualTo(OrderStatus.CANCELLED);
            assertThat(batch.get(2).join().reason()).isEqualTo(RejectReason.UNKNOWN_ORDER);
            assertThat(trader.get("/api/v1/orders?status=open").json().get("orders"))
                    .hasSize(1);
        }
    }

    @Test
    void shouldTakeAnOrderWithItsExitWithinTheSpendingLimitOfTheKey() throws Exception {
        final long key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        SANDBOX.exchange().limitSpending(ACCOUNT, key, SpendingLimit.parse("USD", "10", "total"));
        final CommandEncoder command = new CommandEncoder();
        final NewOrderListEncoder list = command.newOrderList().listType(ListType.BRACKET);
        BinaryTrader.stamp(list.header());
        final NewOrderListEncoder.OrdersEncoder orders = list.ordersCount(2);
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            orders.next()
                    .instrumentId(BTC_USD)
                    .side(side)
                    .orderType(OrderType.LIMIT)
                    .timeInForce(TimeInForce.GTC)
                    .selfTradePrevention(SelfTradePrevention.NULL_VAL)
                    .price(side == Side.BUY ? PRICE : 2 * PRICE)
                    .quantity(side == Side.BUY ? ONE : 0);
        }
        try (BinaryTrader maker = new BinaryTrader(keyed(key), gateway.binaryPort())) {
            maker.loggedOn();

            final Result placed = maker.call(new UnsafeBuffer(command.buffer(), 0, command.length()));

            final String exit = "/api/v1/orders/" + (placed.orderId() + 1) + "?min_sequence=" + placed.lastSequence();
            assertThat(trader.get(exit).text("waiting_for_entry")).isEqualTo("true");
            assertThat(maker.call(order(BTC_USD, Side.BUY, PRICE, "")).reason()).isEqualTo(RejectReason.SPENDING_LIMIT);
        }
    }

    @Test
    void shouldSendAnAccountsEventsAndResumeAfterASequence() throws Exception {
        final long sequence;
        final long orderId;
        try (BinaryTrader maker =
                new BinaryTrader(new BinaryClientContext().testAccount(ACCOUNT).eventsAfter(0), gateway.binaryPort())) {
            maker.loggedOn();
            final Result placed = maker.call(order(BTC_USD, Side.SELL, 9 * ONE, "heard"));
            orderId = placed.orderId();
            await().until(() -> maker.client().status().eventsThrough() >= placed.lastSequence());
            assertThat(maker.heard).startsWith("start SNAPSHOT").contains("order " + orderId + " NEW NULL_VAL");
            sequence = maker.client().status().eventsThrough();
            maker.client().abandon();
        }
        assertThat(rest.as(12008).post("/api/v1/orders", TAKE).status()).isEqualTo(201);
        try (BinaryTrader again = new BinaryTrader(
                new BinaryClientContext().testAccount(ACCOUNT).eventsAfter(sequence), gateway.binaryPort())) {
            await().until(() -> again.heard.contains("order " + orderId + " FILLED NULL_VAL"));
            assertThat(again.heard)
                    .containsExactly(
                            "start RESUMED",
                            "fill " + orderId + " MAKER " + ONE,
                            "order " + orderId + " FILLED NULL_VAL");
        }
    }

    @Test
    void shouldSendASnapshotToAClientWhoseSequenceIsBeyondTheJournal() throws Exception {
        try (BinaryTrader maker = new BinaryTrader(
                new BinaryClientContext().testAccount(ACCOUNT).eventsAfter(1L << 52), gateway.binaryPort())) {
            await().until(() -> !maker.heard.isEmpty());
            assertThat(maker.heard).startsWith("start SNAPSHOT");
        }
    }

    @Test
    @SuppressWarnings("try")
    void shouldContinueAtAnotherGatewayWithSameRequestIdsAndConnection() throws Exception {
        final EdgeGateway first = SANDBOX.gateway(ctx -> ctx.binary.port = 0);
        try (BinaryTrader maker = new BinaryTrader(
                new BinaryClientContext().testAccount(ACCOUNT).cancelOnDisconnect(0, TimeUnit.SECONDS.toNanos(60)),
                first.binaryPort(),
                gateway.binaryPort())) {
            maker.loggedOn();
            final long connection = maker.client().status().connectionId();
            assertThat(connection).isPositive();
            final UnsafeBuffer command = order(BTC_USD, Side.BUY, PRICE, "moved");
            final Result placed = maker.call(command);
            assertThat(placed.replayed()).isFalse();
            first.close();
            // The retry returns the original outcome, whether it is sent before, during or after the failover.
            final Result again = maker.call(command);
            assertThat(again.reason()).isEqualTo(RejectReason.NONE);
            assertThat(again.orderId()).isEqualTo(placed.orderId());
            assertThat(again.replayed()).isTrue();
            assertThat(maker.client().status().logons()).isEqualTo(2);
            assertThat(maker.client().status().connectionId()).isEqualTo(connection);
            assertThat(trader.get("/api/v1/orders/" + placed.orderId()).text("status"))
                    .isEqualTo("new");
            maker.close();
            SANDBOX.awaitSeen();
            // A logout cancels the session's orders immediately.
            assertThat(trader.get("/api/v1/orders/" + placed.orderId()).text("cancel_reason"))
                    .isEqualTo("disconnect");
        } finally {
            first.close();
        }
    }

    @Test
    void shouldCancelTheOrdersOfAClientThatIsLost() throws Exception {
        final Result placed;
        try (BinaryTrader maker = new BinaryTrader(
                new BinaryClientContext().testAccount(ACCOUNT).cancelOnDisconnect(4712, 0), gateway.binaryPort())) {
            placed = maker.loggedOn().call(order(BTC_USD, Side.BUY, PRICE, "lost"));
            assertThat(placed.reason()).isEqualTo(RejectReason.NONE);
            maker.client().abandon();
        }
        await().until(() -> "disconnect"
                .equals(trader.get("/api/v1/orders/" + placed.orderId()).text("cancel_reason")));
    }

    @Test
    void shouldRefuseInvalidKeysAndReplayedLogons() throws Exception {
        final long key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        final long off = SANDBOX.exchange().createApiKey(ACCOUNT, true, false);
        final byte[] overheard;
        try (RawBinaryClient first = connect()) {
            overheard = first.logon(key, SECRETS.secretOf(key, 1), 0);
            assertThat(first.write(overheard).next().templateId()).isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
        }
        try (RawBinaryClient replay = connect()) {
            assertThat(replay.write(overheard).fatalReject()).isEqualTo(RejectCode.INVALID_CREDENTIALS);
        }
        try (RawBinaryClient wrong = connect()) {
            wrong.write(wrong.logon(key, SECRETS.secretOf(key, 2), 0));
            assertThat(wrong.fatalReject()).isEqualTo(RejectCode.INVALID_CREDENTIALS);
        }
        try (RawBinaryClient disabled = connect()) {
            disabled.write(disabled.logon(off, SECRETS.secretOf(off, 1), 0));
            assertThat(disabled.fatalReject()).isEqualTo(RejectCode.INVALID_CREDENTIALS);
        }
        try (RawBinaryClient other = connect()) {
            // Accepting a test account together with a key would let the key's owner choose any account.
            other.write(other.logon(key, SECRETS.secretOf(key, 1), 12001));
            assertThat(other.fatalReject()).isEqualTo(RejectCode.INVALID_CREDENTIALS);
        }
        try (RawBinaryClient stranger = connect()) {
            stranger.write(stranger.logon(0, null, 1));
            assertThat(stranger.fatalReject()).isEqualTo(RejectCode.INVALID_CREDENTIALS);
        }
    }

    @Test
    void shouldEndASessionWhoseKeyIsSwitchedOff() throws Exception {
        final long key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        try (RawBinaryClient client = connect()) {
            client.write(client.logon(key, SECRETS.secretOf(key, 1), 0)).next();
            SANDBOX.exchange().setApiKey(ACCOUNT, key, 1, true, false);
            assertThat(client.next().templateId()).isEqualTo(LogoutDecoder.TEMPLATE_ID);
            assertThat(client.next()).isNull();
        }
    }

    @Test
    void shouldRefuseAdminCommandsAndMessagesBeforeLogon() throws Exception {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[256]);
        final CreateAccountEncoder create =
                new CreateAccountEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder());
        BinaryTrader.stamp(create.header());
        create.feeTier((short) 0);
        final byte[] administration =
                RawBinaryClient.framed(command, MessageHeaderEncoder.ENCODED_LENGTH + create.encodedLength());
        final UnsafeBuffer order = order(BTC_USD, Side.BUY, PRICE, "early");
        final byte[] trading = RawBinaryClient.framed(order, order.capacity());
        try (RawBinaryClient early = connect()) {
            assertThat(early.write(trading).fatalReject()).isEqualTo(RejectCode.NOT_LOGGED_ON);
        }
        try (RawBinaryClient client = connect()) {
            client.write(client.logon(0, null, ACCOUNT)).next();
            assertThat(client.write(administration).reject()).isEqualTo(RejectCode.COMMAND_NOT_ALLOWED);
            // The gateway must reassemble a frame that arrives one byte at a time.
            for (final byte one : trading) {
                client.write(new byte[] {one});
            }
            assertThat(client.next().templateId()).isEqualTo(CommandOutcomeDecoder.TEMPLATE_ID);
            assertThat(client.write(client.logon(0, null, ACCOUNT)).fatalReject())
                    .isEqualTo(RejectCode.BAD_MESSAGE);
        }
    }

    @Test
    void shouldRefuseInvalidFramingAndLogonTimeouts() throws Exception {
        try (RawBinaryClient http = connect()) {
            assertThat(http.write("GET / HTTP/1.1\r\n\r\n".getBytes()).fatalReject())
                    .isEqualTo(RejectCode.BAD_ENCODING);
        }
        try (RawBinaryClient huge = connect()) {
            assertThat(huge.write(new byte[] {0x7f, 0, 0, 0, (byte) 0xeb, 0x50}).fatalReject())
                    .isEqualTo(RejectCode.BAD_FRAME);
        }
        try (RawBinaryClient beforeLogon = connect()) {
            // A frame as long as a batch is rejected before logon.
            assertThat(beforeLogon
                            .write(new byte[] {0, 0, 0x20, 0, (byte) 0xeb, 0x50})
                            .fatalReject())
                    .isEqualTo(RejectCode.BAD_FRAME);
        }
        try (EdgeGateway impatient = SANDBOX.gateway(ctx -> {
                    ctx.binary.port = 0;
                    ctx.binary.logonTimeout = Duration.ofMillis(100);
                });
                RawBinaryClient silent = new RawBinaryClient(impatient.binaryPort())) {
            assertThat(silent.fatalReject()).isEqualTo(RejectCode.LOGON_TIMEOUT);
        }
    }

    @Test
    void shouldBoundTheSessionsAndInFlightCommands() throws Exception {
        try (EdgeGateway small = SANDBOX.gateway(ctx -> {
            ctx.binary.port = 0;
            ctx.binary.maxSessions = 3;
            ctx.binary.maxSessionsPerAccount = 1;
            ctx.binary.maxInFlight = 2;
        })) {
            try (RawBinaryClient first = new RawBinaryClient(small.binaryPort());
                    RawBinaryClient second = new RawBinaryClient(small.binaryPort())) {
                first.write(first.logon(0, null, ACCOUNT)).next();
                second.write(second.logon(0, null, ACCOUNT));
                assertThat(second.fatalReject()).isEqualTo(RejectCode.TOO_MANY_SESSIONS);
                final UnsafeBuffer heartbeat = new UnsafeBuffer(new byte[64]);
                final HeartbeatEncoder encoder =
                        new HeartbeatEncoder().wrapAndApplyHeader(heartbeat, 0, new MessageHeaderEncoder());
                encoder.time(0).eventsThrough(0);
                first.write(RawBinaryClient.framed(
                        heartbeat, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength()));
            }
            final BinaryClientContext ctx = new BinaryClientContext().testAccount(12007);
            try (BinaryTrader maker = new BinaryTrader(ctx, small.binaryPort())) {
                maker.loggedOn();
                assertThat(maker.call(order(BTC_USD, Side.BUY, PRICE, "")).reason())
                        .isEqualTo(RejectReason.NONE);
                final List<UnsafeBuffer> three = List.of(
                        order(BTC_USD, Side.BUY, PRICE, ""),
                        order(BTC_USD, Side.BUY, PRICE, ""),
                        order(BTC_USD, Side.BUY, PRICE, ""));
                // The client knows the window from the logon and does not exceed it.
                assertThat(maker.client()
                                .submitBatch(
                                        joined(three),
                                        0,
                                        3 * three.get(0).capacity(),
                                        1,
                                        new NobodyListening(),
                                        new NobodyListening(),
                                        new NobodyListening()))
                        .isFalse();
            }
            rest.as(12007).delete("/api/v1/orders?all=true");
        }
    }

    @Test
    @Slow
    void shouldDemandTlsOutsideTheDevelopmentMode(@TempDir final Path folder) throws Exception {
        final long key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        try (EdgeGateway open = SANDBOX.gateway(ctx -> {
            ctx.testAccounts = false;
            ctx.binary.port = 0;
        })) {
            assertThat(open.binaryPort()).isEqualTo(-1);
        }
        final TestCertificate certificate = TestCertificate.create(folder);
        try (EdgeGateway secured = SANDBOX.gateway(ctx -> {
                    ctx.testAccounts = false;
                    ctx.binary.port = 0;
                    ctx.binary.tls = new TlsFiles(
                            certificate.certFile().toString(),
                            certificate.keyFile().toString());
                });
                BinaryTrader maker = new BinaryTrader(keyed(key).tls(certificate.trusting()), secured.binaryPort());
                BinaryTrader stranger =
                        new BinaryTrader(keyed(key).tls(SSLContext.getDefault()), secured.binaryPort())) {
            assertThat(maker.loggedOn()
                            .call(order(BTC_USD, Side.BUY, PRICE, "tls"))
                            .reason())
                    .isEqualTo(RejectReason.NONE);
            await().until(() ->
                    stranger.client().status().problem().contains("unable to find valid certification path"));
            assertThat(stranger.client().status().logons()).isZero();
        }
    }

    @Test
    @Slow
    void shouldDisconnectASlowConsumer() throws Exception {
        try (EdgeGateway small = SANDBOX.gateway(ctx -> {
                    ctx.binary.port = 0;
                    ctx.binary.queueBytes = 64 * 1024;
                });
                RawBinaryClient deaf = new RawBinaryClient(small.binaryPort())) {
            deaf.write(deaf.logon(0, null, ACCOUNT)).next();
            final UnsafeBuffer order = order(BTC_USD, Side.BUY, PRICE, "");
            order.putShort(2, (short) 99);
            final byte[] refused = RawBinaryClient.framed(order, order.capacity());
            await().until(() -> {
                try {
                    for (int i = 0; i < 1_000; i++) {
                        deaf.write(refused);
                    }
                    return false;
                } catch (final UncheckedIOException ex) {
                    return true;
                }
            });
        }
    }

    @Test
    @SuppressWarnings("try")
    void shouldReportNoEffectWhenTheGatewayIsUnreachable() throws Exception {
        final int nobody = FreePorts.basePort(1);
        try (BinaryTrader maker = new BinaryTrader(new BinaryClientContext().testAccount(ACCOUNT), nobody)) {
            final CompletableFuture<Result> outcome = maker.submit(order(BTC_USD, Side.BUY, PRICE, "nowhere"));
            assertThat(maker.client().status().loggedOn()).isFalse();
            maker.close();
            assertThat(outcome.join().failure()).isEqualTo(BinaryFailure.NO_EFFECT);
        }
    }

    private static BinaryClientContext keyed(final long key) {
        return new BinaryClientContext().apiKey(key, SECRETS.secretOf(key, 1));
    }

    private static RawBinaryClient connect() throws IOException {
        return new RawBinaryClient(gateway.binaryPort());
    }

    private static UnsafeBuffer joined(final List<UnsafeBuffer> commands) {
        final int length = commands.get(0).capacity();
        final UnsafeBuffer all = new UnsafeBuffer(new byte[commands.size() * length]);
        for (int i = 0; i < commands.size(); i++) {
            all.putBytes(i * length, commands.get(i), 0, length);
        }
        return all;
    }

    private static final class NobodyListening implements BinaryOutcomeListener {
        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            throw new AssertionError("nothing was sent");
        }

        @Override
        public void onFailure(final BinaryFailure failure, final RejectCode code) {
            throw new AssertionError("nothing was sent");
        }
    }
}
