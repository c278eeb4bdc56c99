package io.unidatum.exchange.gateway.core.orders;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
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
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.trace.Tracing;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends orders to a REST server whose endpoint refuses each of them as overload. */
@Timeout(45)
class HttpOverloadTest {
    private static final String HOST = "127.0.0.1";
    private static final long ACCOUNT = 1_001;
    private static final String BODY = "{\"symbol\":\"NO/SUCH\",\"side\":\"buy\",\"quantity\":1,\"price\":1}";
    private static final String REFUSED = "HTTP/1.1 503";
    private static final String PING = "GET /api/v1/ping HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String LENGTH = "content-length: ";
    private static final String ORDER = "POST /api/v1/orders HTTP/1.1\r\nHost: localhost\r\nX-Test-Account: " + ACCOUNT
            + "\r\n" + LENGTH + BODY.length() + "\r\n\r\n" + BODY;

    /** With a pause before each of these refusals, a test would exceed its timeout. */
    private static final int MANY = 100;

    private final Vertx vertx = Vertx.vertx();
    private final Metrics metrics = new Metrics("gateway");
    private final ConnectionLimits limits = new ConnectionLimits();
    private Socket socket;
    private BufferedReader input;

    private void connect() throws IOException {
        final RestVerticle server = server();
        vertx.deployVerticle(server).await();
        socket = new Socket(HOST, server.port());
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
    void shouldPauseBeforeTheNextRefusalOfAConnection() throws IOException {
        connect();
        final long startNs = System.nanoTime();

        assertThat(exchange(ORDER)).startsWith(REFUSED).contains("OVERLOADED", "Retry-After: 1");
        assertThat(exchange(ORDER)).startsWith(REFUSED).contains("OVERLOADED", "Retry-After: 1");

        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThanOrEqualTo(Duration.ofMillis(500));
        assertThat(metrics.scrape()).containsPattern("rejects_total\\{.*OVERLOADED.*} 2");
    }

    @Test
    void shouldNotHoldUpARequestBehindPipelinedOrders() throws IOException {
        connect();
        socket.getOutputStream().write((ORDER.repeat(MANY) + PING).getBytes(US_ASCII));

        for (int i = 0; i < MANY; i++) {
            assertThat(response()).startsWith(REFUSED);
        }
        assertThat(response()).startsWith("HTTP/1.1 200");
    }

    @Test
    void shouldNotPauseWhileConnectionsAreScarce() throws IOException {
        limits.maxRestConnections = 1;
        connect();

        for (int i = 0; i < MANY; i++) {
            assertThat(exchange(ORDER)).startsWith(REFUSED);
        }
    }

    private RestVerticle server() {
        final InstrumentDirectory instruments = new InstrumentDirectory();
        instruments.replace(List.of(PreviewMarket.INSTRUMENT));
        // The parser asks this of an unknown symbol, so the refusal needs no cluster.
        instruments.completeWhen(() -> {
            throw OrderAdmission.OVERLOAD;
        });
        final OrderRateLimit rateLimit = new OrderRateLimit(100, 10, account -> account, System::nanoTime);
        final OrderService orders = new OrderService(new OrderParser(instruments), null, null, null);
        final Core core = new Core(null, null, null, null, null, null, null, null, null, null, null, rateLimit, null);
        final HealthEndpoint health = new HealthEndpoint(() -> null, false);
        final KeyCheck keys = new KeyCheck(new ApiSecrets(new byte[0]), new ApiKeyDirectory(), () -> 1);
        final RestLoad load = new RestLoad(
                Duration.ZERO,
                System::nanoTime,
                new ClientChannels(limits, account -> account, metrics),
                new OrderBacklog(1, System::nanoTime),
                () -> false);
        return new RestVerticle(
                new HttpSettings(HOST, 0, new GatewayLimits(), List.of(), TlsFiles.NONE, "test", false),
                new Authenticator(keys, new TestAccounts(true, ACCOUNT, 1), () -> 1),
                new Endpoints(core, orders, null, null, null, health, WebhookEndpoints.OFF, null),
                rateLimit,
                load,
                new RequestMetrics(metrics),
                Tracing.OFF,
                router -> {});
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
