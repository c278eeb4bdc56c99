package io.unidatum.exchange.apitests.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on connections, over real sockets. Clients get their addresses from a proxy's headers. */
@Timeout(120)
class ConnectionLimitsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(76);

    private static final int PER_ADDRESS = 16;
    private static final int LIMIT = PER_ADDRESS + 2;
    private static final String PAGE_PATH = "/api/v1/websocket";
    private static final byte TEXT_FRAME = (byte) 0x81;
    private static final byte CLOSE_FRAME = (byte) 0x88;
    private static final byte MASKED_WITH_LONG_LENGTH = (byte) 0xfe;

    private static EdgeGateway gateway;
    private static long key;

    private final List<AutoCloseable> clients = new ArrayList<>();

    @BeforeAll
    static void start() {
        key = SANDBOX.exchange().createApiKey(76001, true, true);
        gateway = SANDBOX.gateway(ctx -> {
            ctx.tlsByProxy = true;
            // Behind a proxy, a gateway would otherwise wait at its close for a load balancer to notice.
            ctx.limits.drainTime = Duration.ofMillis(1);
            ctx.connections.maxWebSockets = LIMIT;
            ctx.connections.maxRestConnections = LIMIT;
            ctx.connections.maxWebSocketsPerAccount = 1;
            ctx.connections.maxSubscriptions = 1;
            ctx.connections.bufferBytes = 1024 * 1024;
            ctx.limits.maxBodyBytes = 1024 * 1024;
            ctx.binary.port = 0;
            ctx.binary.tlsByProxy = true;
            ctx.binary.maxSessions = LIMIT;
            SANDBOX.books().configure(ctx);
            ctx.fix.port = 0;
            ctx.fix.tlsByProxy = true;
            ctx.fix.maxSessions = LIMIT;
        });
    }

    @AfterEach
    void disconnect() {
        CloseHelper.closeAll(clients);
        awaitMetric("sockets\\{.*kind=\"websocket\".*} 0.0");
        awaitMetric("sockets\\{.*kind=\"rest\".*} [1-9]\\.0");
        awaitMetric("buffered_bytes\\{.*} 0.0");
    }

    @Test
    void shouldCountTheWebSocketsOfAllProtocolsAndLeaveRoomForOtherAddresses() throws IOException {
        for (int i = 0; i < PER_ADDRESS; i++) {
            final String path = i % 2 == 0 ? "/stream" : "/ws-api/v3";
            assertThat(upgrade(gateway.webSocketPort(), path, "192.0.2.1")).startsWith("HTTP/1.1 101");
        }
        assertThat(upgrade(gateway.restPort(), PAGE_PATH, "192.0.2.1")).contains(" 429 ", "TOO_MANY_SOCKETS");

        assertThat(upgrade(gateway.restPort(), PAGE_PATH, "192.0.2.2")).startsWith("HTTP/1.1 101");
        assertThat(upgrade(gateway.webSocketPort(), "/", "192.0.2.2")).startsWith("HTTP/1.1 101");
        assertThat(upgrade(gateway.restPort(), PAGE_PATH, "192.0.2.3")).contains(" 503 ", "TOO_MANY_SOCKETS");
        assertThat(upgrade(gateway.webSocketPort(), "/", "192.0.2.3"))
                .contains(" 503 ", "TOO_MANY_SOCKETS", "Retry-After");
    }

    @Test
    void shouldReturnTheReasonToAnHttpClientAndStillServeMonitoring() throws IOException {
        final String request = "GET /api/v1/time HTTP/1.1\r\nHost: localhost\r\n\r\n";
        final List<String> responses = new ArrayList<>();
        for (int i = 0; i <= LIMIT; i++) {
            responses.add(response(send(gateway.restPort(), request)));
        }

        assertThat(responses.get(0)).contains(" 200 ");
        assertThat(responses).anySatisfy(text -> assertThat(text).contains(" 503 ", "TOO_MANY_SOCKETS"));
        awaitMetric("sockets_refused_total\\{.*kind=\"rest\",reason=\"gateway\".*} [1-9]");
    }

    @Test
    void shouldServeACancelButNoQuoteOnAConnectionBeyondTheLimit() throws IOException {
        final String headers = " HTTP/1.1\r\nHost: localhost\r\nX-Test-Account: 76003\r\n";
        final String quote = "{\"bids\":[[1,1]],\"asks\":[]}";
        for (int i = 0; i < LIMIT; i++) {
            response(send(gateway.restPort(), "GET /api/v1/time" + headers + "\r\n"));
        }

        assertThat(response(send(gateway.restPort(), "DELETE /api/v1/orders?all=true" + headers + "\r\n")))
                .contains(" 200 ");
        assertThat(response(send(
                        gateway.restPort(),
                        "PUT /api/v1/quotes/DEC76-USD" + headers + "Content-Length: " + quote.length() + "\r\n\r\n"
                                + quote)))
                .contains(" 503 ", "TOO_MANY_SOCKETS");
    }

    @Test
    void shouldLimitTheWebSocketsOfAnAccountAcrossProtocols() {
        final String auth = "{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"%d\"}";
        webSocket("/").send(auth.formatted(76001)).next("subscribed");

        final WsClient second = webSocket("/");
        assertThat(second.send(auth.formatted(76001)).next("error").path("code").asText())
                .isEqualTo("TOO_MANY_SOCKETS");
        second.send(auth.formatted(76002)).next("subscribed");
        final WsClient spot = webSocket("/ws-api/v3");
        final long time = System.currentTimeMillis();
        final String signature = SpotApiClient.signature(key, "apiKey=" + key + "&timestamp=" + time);
        spot.send("{\"id\":1,\"method\":\"session.logon\",\"params\":{\"apiKey\":\"" + key + "\",\"timestamp\":" + time
                + ",\"signature\":\"" + signature + "\"}}");
        assertThat(spot.next().path("status").asInt()).isEqualTo(429);
    }

    @Test
    void shouldRefuseSubscriptionsBeyondTheGatewaysLimitButNotTheFirstFew() {
        final String request = "{\"type\":\"subscribe\",\"channels\":[\"trades\",\"ticker\",\"orderbook\"],"
                + "\"symbols\":[\"DEC76/USD\",\"BTC76/USD\",\"ETH76/USD\"]}";
        webSocket("/").send(request);
        awaitMetric("subscriptions\\{.*} 1.0");

        final WsClient second = webSocket("/");
        assertThat(second.send(request).next("error").path("code").asText()).isEqualTo("TOO_MANY_SUBSCRIPTIONS");
        second.send(request.replace(",\"ETH76/USD\"", "")).next("subscribed");
    }

    /** The JDK's client sends a long message in several frames. */
    @ParameterizedTest
    @ValueSource(strings = {PAGE_PATH, "/", "/ws", "/stream", "/ws-api/v3"})
    void shouldCloseAnOversizedMessageWith1009(final String path) {
        final WsClient client = WsClient.connect(portOf(path), path);
        clients.add(client);

        client.sendUnlessClosed("x".repeat(16 * 1024 + 1));

        assertThat(client.awaitClose()).isEqualTo("1009 MESSAGE_NOT_ACCEPTED");
    }

    @ParameterizedTest
    @ValueSource(strings = {PAGE_PATH, "/", "/ws", "/stream", "/ws-api/v3"})
    void shouldCloseAnOversizedFrameWith1009(final String path) throws IOException {
        assertThat(closeCodeAfterOversizedFrame(path)).isEqualTo(1009);
    }

    /** The REST port accepts the page's socket, and hands it over to the WebSocket server's event loop. */
    @Test
    void shouldCloseAnOversizedFrameWith1009DuringTheHandover() throws IOException {
        final CompletableFuture<Void> release = new CompletableFuture<>();
        gateway.webSocketLoop().runOnContext(done -> release.join());
        try {
            assertThat(closeCodeAfterOversizedFrame(PAGE_PATH)).isEqualTo(1009);
        } finally {
            release.complete(null);
        }
    }

    private int closeCodeAfterOversizedFrame(final String path) throws IOException {
        final Socket socket = send(
                portOf(path),
                "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n");
        final DataInputStream in = new DataInputStream(socket.getInputStream());
        final StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        final int length = 16 * 1024 + 1;
        final ByteBuffer frame = ByteBuffer.allocate(8 + length);
        frame.put(TEXT_FRAME).put(MASKED_WITH_LONG_LENGTH).putShort((short) length);

        socket.getOutputStream().write(frame.array());

        return closeCode(in);
    }

    private static int portOf(final String path) {
        return path.equals(PAGE_PATH) ? gateway.restPort() : gateway.webSocketPort();
    }

    /** Skips frames up to the Close frame, and returns its status code. */
    private static int closeCode(final DataInputStream in) throws IOException {
        while (in.readByte() != CLOSE_FRAME) {
            final int length = in.readUnsignedByte();
            in.skipNBytes(length < 126 ? length : in.readUnsignedShort());
        }
        in.skipNBytes(1);
        return in.readUnsignedShort();
    }

    @Test
    void shouldDropTheLargestUnfinishedRequestWhenTheBuffersAreFull() throws IOException {
        final String head = "POST /api/v1/orders HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n";
        final Socket large = send(gateway.restPort(), head + " ".repeat(900_000));
        awaitMetric("buffered_bytes\\{.*} 900000.0");

        send(gateway.restPort(), head + " ".repeat(200_000));

        assertThat(large.getInputStream().read()).isEqualTo(-1);
        awaitMetric("buffered_bytes\\{.*} 200000.0");
    }

    @Test
    void shouldLeaveBinarySessionsForOtherAddresses() throws IOException {
        for (int i = 0; i < PER_ADDRESS; i++) {
            assertThat(logOn("192.0.2.1").next().templateId()).isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
        }

        assertThat(logOn("192.0.2.1").fatalReject()).isEqualTo(RejectCode.TOO_MANY_SESSIONS);
        assertThat(logOn("192.0.2.2").next().templateId()).isEqualTo(LogonAcceptedDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldLeaveFixSessionsForOtherAddresses() {
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), 76005);
        for (int i = 0; i < PER_ADDRESS; i++) {
            assertThat(logOnToFix("192.0.2.1")).contains("|35=A|");
        }

        assertThat(logOnToFix("192.0.2.1")).contains("too many sessions");
        assertThat(logOnToFix("192.0.2.2")).contains("|35=A|");
    }

    private RawBinaryClient logOn(final String address) throws IOException {
        final RawBinaryClient client = new RawBinaryClient(gateway.binaryPort());
        clients.add(client);
        client.write(("PROXY TCP4 " + address + " 127.0.0.1 1 2\r\n").getBytes(StandardCharsets.US_ASCII));
        return client.write(client.logon(0, null, 76003));
    }

    private String logOnToFix(final String address) {
        final RawFixClient client = new RawFixClient(gateway.fixPort(FixPurpose.ORDERS), "CLIENT" + clients.size());
        clients.add(client);
        client.sendText("PROXY TCP4 " + address + " 127.0.0.1 1 2\r\n");
        return client.logOn(76004);
    }

    private WsClient webSocket(final String path) {
        final WsClient client = WsClient.connect(gateway.webSocketPort(), path);
        clients.add(client);
        return client;
    }

    private String upgrade(final int port, final String path, final String address) throws IOException {
        return response(send(
                port,
                "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: " + address
                        + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13"
                        + "\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"));
    }

    private Socket send(final int port, final String request) throws IOException {
        final Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        clients.add(socket);
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String response(final Socket socket) throws IOException {
        final DataInputStream in = new DataInputStream(socket.getInputStream());
        final StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        final Matcher length = Pattern.compile("(?i)content-length: (\\d+)").matcher(head);
        return head
                + new String(
                        in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0), StandardCharsets.UTF_8);
    }

    /** Uses a new connection each time, as a monitor would that connects to a full gateway. */
    private void awaitMetric(final String pattern) {
        await().untilAsserted(() -> {
            try (Socket socket = send(gateway.restPort(), "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
                assertThat(response(socket)).containsPattern("exchange_gateway_" + pattern);
            }
        });
    }
}
