package io.unidatum.exchange.cli.operator.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.node.FreePorts;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real HAProxy with the project's configuration, in front of a fake gateway that accepts every request. */
@Needs(Tool.HAPROXY)
class LoadBalancerTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    @TempDir
    private Path folder;

    private final HttpClient client = HttpClient.newHttpClient();
    private final AtomicReference<String> fullGateway = new AtomicReference<>();
    private HttpServer gateway;
    private Process balancer;
    private int port;

    @BeforeEach
    void setUp() throws IOException {
        gateway = HttpServer.create(new InetSocketAddress(HERE, 0), 0);
        gateway.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        gateway.createContext("/api/v1/websocket", exchange -> {
            final String name = exchange.getRequestHeaders().getFirst("X-Server");
            fullGateway.compareAndSet(null, name);
            exchange.sendResponseHeaders(name.equals(fullGateway.get()) ? 503 : 200, -1);
            exchange.close();
        });
        gateway.start();
        port = FreePorts.basePort(1);
        final String file = Files.readString(Path.of("../../deploy/balancer/haproxy.cfg"))
                .replace("\nbackend websocket", "\nbackend websocket\n  http-send-name-header X-Server")
                .replace("bind :8000", "bind 127.0.0.1:" + port)
                .replaceAll(
                        "\"\\$\\{INNER}\\.2\\d:\\d+\"",
                        "127.0.0.1:" + gateway.getAddress().getPort())
                // Bind the unused listeners to Unix sockets, so that they need no ports.
                .replaceAll("bind (?:127\\.0\\.0\\.1)?:(8\\d{3}) ?", "bind " + folder + "/$1 ");
        final ProcessBuilder builder = new ProcessBuilder(
                        Tool.HAPROXY.path().toString(),
                        "-db",
                        "-f",
                        Files.writeString(folder.resolve("haproxy.cfg"), file).toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.environment().putAll(Map.of("INNER", "127.0.0", "TLS", "", "CONNECTIONS_PER_ADDRESS", "100"));
        balancer = builder.start();
        await().ignoreException(ConnectException.class).until(() -> !balancer.isAlive() || ask("/health") == 200);
        assertThat(balancer.isAlive())
                .as(Files.readString(folder.resolve("log")))
                .isTrue();
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        if (gateway != null) {
            gateway.stop(0);
        }
        if (balancer != null) {
            balancer.destroy();
            balancer.waitFor();
        }
    }

    @Test
    void shouldKeepFromTheWorldWhatIsForTheInside() {
        assertThat(Stream.of(
                        "/metrics",
                        "/operator",
                        "/api/../metrics",
                        "/sapi/../metrics",
                        "/api/%2e%2E/metrics",
                        "/page/.%2e/operator/x",
                        "/docs/a/../../metrics",
                        "/api/.."))
                .allSatisfy(path -> assertThat(ask(path)).isEqualTo(404));
        assertThat(Stream.of(
                        "/",
                        "/health",
                        "/docs",
                        "/page/main.js",
                        "/sapi/v1/asset/tradeFee",
                        "/api/v1/market/DEC%2FUSD/orderbook",
                        "/api/v1/account/fills?from=../x"))
                .allSatisfy(path -> assertThat(ask(path)).isEqualTo(200));
    }

    @Test
    void shouldTakeAWebSocketFromAFullGatewayToAnother() throws Exception {
        assertThat(ask("/api/v1/websocket")).isEqualTo(200);
        assertThat(fullGateway).doesNotHaveNullValue();
    }

    private int ask(final String path) throws IOException, InterruptedException {
        final URI uri = URI.create("http://127.0.0.1:" + port + path);
        return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
