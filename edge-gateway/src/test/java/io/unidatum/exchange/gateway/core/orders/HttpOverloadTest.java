package io.unidatum.exchange.gateway.core.orders;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin.Source;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import io.unidatum.exchange.gateway.protocol.rest.Endpoints;
import io.unidatum.exchange.gateway.protocol.rest.HealthEndpoint;
import io.unidatum.exchange.gateway.protocol.rest.RequestMetrics;
import io.unidatum.exchange.gateway.protocol.rest.RestLoad;
import io.unidatum.exchange.gateway.protocol.rest.RestVerticle;
import io.unidatum.exchange.gateway.protocol.rest.WebhookEndpoints;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.gateway.settings.GatewayLimits;
import io.unidatum.exchange.gateway.settings.HttpSettings;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.trace.Tracing;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Sends orders to an overloaded REST server. The orders name an unknown symbol, so they never reach the admission
 * behind the router. Status 503 therefore shows an early refusal, and 404 that the order reached its endpoint.
 */
class HttpOverloadTest {
    private static final String HOST = "127.0.0.1";
    private static final long ACCOUNT = 1_001;
    private static final String TEST_ACCOUNT = "X-Test-Account: " + ACCOUNT;
    private static final String BODY = "{\"symbol\":\"NO/SUCH\",\"side\":\"buy\",\"quantity\":1,\"price\":1}";
    private static final String REFUSED = "HTTP/1.1 503";
    private static final String ROUTED = "HTTP/1.1 404";
    private static final String LENGTH = "content-length: ";

    private final AtomicLong nowNs = new AtomicLong();
    private final Vertx vertx = Vertx.vertx();
    private final Metrics metrics = new Metrics("gateway");
    private final ApiKeyDirectory keys = new ApiKeyDirectory();
    private final ApiSecrets secrets = new ApiSecrets("0123456789abcdef".getBytes(US_ASCII));
    private final OrderRateLimit rateLimit = new OrderRateLimit(100, 10, account -> account, nowNs::get);
    private final OrderBacklog backlog = new OrderBacklog(1, nowNs::get);
    private final OrderAdmission admission =
            new OrderAdmission(keys, rateLimit, backlog, (account, count) -> false, nowNs::get);
    private final RestLoad load = new RestLoad(
            Duration.ZERO,
            nowNs::get,
            new ClientChannels(new ConnectionLimits(), account -> account, metrics),
            backlog,
            admission,
            () -> false);
    private volatile boolean isRouterOverloaded;
    private Socket socket;
    private BufferedReader input;

    @BeforeEach
    void setUp() throws IOException {
        keys.put(new ApiKeyView(42, ACCOUNT, 1, true, true, false, true));
        final Caller caller = Caller.ofTestAccount(ACCOUNT);
        final GatewayRequestId inDoubt = GatewayRequestId.of(caller, "in-doubt");
        admission.admit(caller, Access.TRADE, Source.HTTP, 1, inDoubt.fingerprint(), null, 0);
        backlog.onRequest();
        for (int i = 0; i <= OrderBacklog.WARM_UP_RESPONSES; i++) {
            backlog.onRequest();
            nowNs.addAndGet(OrderBacklog.PATIENCE_NS / OrderBacklog.WARM_UP_RESPONSES);
            backlog.onResponse(true);
        }

        final RestVerticle server = server();
        vertx.deployVerticle(server).await();
        connect(server.port());
        assertThat(exchange(get("/api/v1/ping"))).startsWith("HTTP/1.1 200");
    }

    private void connect(final int port) throws IOException {
        socket = new Socket(HOST, port);
        socket.setSoTimeout(30_000);
        input = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    @AfterEach
    void tearDown() throws IOException {
        socket.close();
        vertx.close().await();
        metrics.close();
    }

    @Test
    void shouldRefuseWithTheSameBytesAndMetricsAsTheRouter() throws IOException {
        final String order = order(TEST_ACCOUNT, "X-Request-Id: mine");
        final String early = exchange(order);
        isRouterOverloaded = true;
        backlog.onResponse(true);

        assertThat(early).startsWith(REFUSED).contains("OVERLOADED").isEqualTo(exchange(order));
        assertThat(metrics.scrape()).containsPattern("rejects_total\\{.*OVERLOADED.*} 2");
    }

    @Test
    void shouldRefuseSignedOrdersButReportWrongSignatures() throws IOException {
        assertThat(exchange(signedOrder("new"))).startsWith(REFUSED);
        assertThat(exchange(signedOrder("new").replace("new", "old"))).contains("INVALID_SIGNATURE");
    }

    @Test
    void shouldPassTheRetryOfAnAdmittedOrder() throws IOException {
        assertThat(exchange(signedOrder("in-doubt"))).startsWith(ROUTED);
    }

    @Test
    void shouldPassOrdersAsSoonAsThereIsRoom() throws IOException {
        assertThat(exchange(order(TEST_ACCOUNT))).startsWith(REFUSED);
        backlog.onResponse(true);

        assertThat(exchange(order(TEST_ACCOUNT))).startsWith(ROUTED);
    }

    @Test
    void shouldNotOvertakeTheResponseToAPipelinedRequest() throws IOException {
        final String requests = order(TEST_ACCOUNT) + get("/metrics") + order(TEST_ACCOUNT, "X-Request-Id: third");

        assertThat(exchange(requests)).startsWith(REFUSED);
        assertThat(response()).startsWith("HTTP/1.1 200");
        assertThat(response()).contains("third");
        assertThat(exchange(order(TEST_ACCOUNT))).startsWith(REFUSED);
    }

    @Test
    void shouldNotOvertakeTheResponseToAConnectionsFirstRequest() throws IOException {
        socket.close();
        connect(socket.getPort());

        assertThat(exchange(get("/metrics") + order(TEST_ACCOUNT))).startsWith("HTTP/1.1 200");
        assertThat(response()).startsWith(ROUTED);
        assertThat(exchange(order(TEST_ACCOUNT))).startsWith(REFUSED);
    }

    @Test
    void shouldPassAnOrderWhoseBodyArrivesLater() throws IOException {
        final String order = order(TEST_ACCOUNT);

        assertThat(exchange(order + order.substring(0, order.length() - 1))).startsWith(REFUSED);
        assertThat(exchange(order.substring(order.length() - 1))).startsWith(ROUTED);
    }

    @Test
    void shouldLeaveSpecialRequestsToTheRouter() throws IOException {
        assertThat(exchange(order(TEST_ACCOUNT, "Origin: https://other.example")))
                .contains("ORIGIN_NOT_ALLOWED");
        assertThat(exchange(order(TEST_ACCOUNT, "Expect: 100-continue"))).startsWith("HTTP/1.1 100");
        assertThat(response()).startsWith(ROUTED);
        assertThat(exchange(order(TEST_ACCOUNT))).startsWith(REFUSED);
        assertThat(exchange(order(TEST_ACCOUNT, "Connection: close"))).startsWith(ROUTED);
    }

    @Test
    void shouldAskClientsToLeaveWhileDraining() throws IOException {
        load.drain(Duration.ZERO, false);

        assertThat(exchange(order(TEST_ACCOUNT))).containsIgnoringCase("Connection: close");
    }

    private RestVerticle server() {
        final InstrumentDirectory instruments = new InstrumentDirectory();
        instruments.replace(List.of(PreviewMarket.INSTRUMENT));
        instruments.completeWhen(() -> {
            admission.require(isRouterOverloaded ? AdmissionResult.OVERLOADED : AdmissionResult.ADMITTED, Access.TRADE);
            return true;
        });
        final OrderService orders = new OrderService(new OrderParser(instruments), null, null, null);
        final Core core = new Core(null, null, null, null, null, null, null, null, null, null, null, rateLimit);
        final HealthEndpoint health = new HealthEndpoint(() -> null, false);
        return new RestVerticle(
                new HttpSettings(HOST, 0, new GatewayLimits(), List.of(), TlsFiles.NONE, "test", false),
                new Authenticator(new KeyCheck(secrets, keys, () -> 1), new TestAccounts(true, ACCOUNT, 1), () -> 1),
                new Endpoints(core, orders, null, null, null, health, WebhookEndpoints.OFF, null),
                rateLimit,
                load,
                new RequestMetrics(metrics),
                Tracing.OFF,
                router -> {});
    }

    private String signedOrder(final String key) {
        final String text = "1\nPOST\n/api/v1/orders\n" + key + "\n" + BODY;
        final String signature = HexFormat.of().formatHex(Hmac.of(secrets.secretOf(42, 1), text.getBytes(US_ASCII)));
        return order("X-API-Key: 42", "X-Timestamp: 1", "X-Signature: " + signature, "Idempotency-Key: " + key);
    }

    private static String order(final String... headers) {
        return "POST /api/v1/orders HTTP/1.1\r\nHost: localhost\r\n" + String.join("\r\n", headers) + "\r\n" + LENGTH
                + BODY.length() + "\r\n\r\n" + BODY;
    }

    private static String get(final String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }

    private String exchange(final String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return response();
    }

    private String response() throws IOException {
        final StringBuilder text = new StringBuilder();
        int length = 0;
        for (String line = input.readLine(); !line.isEmpty(); line = input.readLine()) {
            text.append(line).append('\n');
            if (line.startsWith(LENGTH)) {
                length = Integer.parseInt(line.substring(LENGTH.length()));
            }
        }
        for (int i = 0; i < length; i++) {
            text.append((char) input.read());
        }
        return text.toString();
    }
}
