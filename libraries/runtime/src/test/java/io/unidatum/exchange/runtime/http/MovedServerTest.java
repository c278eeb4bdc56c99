package io.unidatum.exchange.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a server that keeps its name but changes its address, as a restarted pod does. */
@Timeout(120)
class MovedServerTest {
    private final List<HttpServer> servers = new ArrayList<>();
    private final CompletableFuture<String> slowAddress = new CompletableFuture<>();
    private volatile String address = "127.0.0.1";
    private BoundedHttpClient client;
    private int port;

    @BeforeEach
    void start() throws IOException {
        for (final String own : List.of("127.0.0.1", "127.0.0.2")) {
            final HttpServer server = HttpServer.create(new InetSocketAddress(own, port), 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    exchange.getResponseHeaders()
                            .set("Asked-For", exchange.getRequestHeaders().getFirst("Host"));
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(own.getBytes(StandardCharsets.UTF_8));
                }
            });
            server.start();
            servers.add(server);
            port = server.getAddress().getPort();
        }
        final BoundedHttpClient.Context limits = new BoundedHttpClient.Context(Duration.ofMinutes(1), 100);
        limits.resolver = this::resolve;
        client = new BoundedHttpClient(limits);
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void shouldFollowTheNameWhileCallsGoOn() throws IOException {
        assertThat(client.send(to("ledger")).body()).isEqualTo("127.0.0.1");

        address = null;
        assertThatThrownBy(() -> client.send(to("ledger")))
                .isInstanceOf(ConnectException.class)
                .hasCauseInstanceOf(UnknownHostException.class)
                .matches(BoundedHttpClient::isRefusal);

        address = "127.0.0.2";
        assertThat(client.send(to("ledger")).body()).isEqualTo("127.0.0.2");
    }

    @Test
    void shouldServeOtherNamesWhileALookupHangs() throws IOException {
        final CompletableFuture<HttpReply<String>> waiting = client.sendAsync(to("slow"));

        assertThat(client.send(to("ledger")).body()).isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> client.send(to("slow").timeout(Duration.ofMillis(50))))
                .isInstanceOf(ConnectException.class)
                .hasMessageContaining("timed out")
                .matches(failure -> !BoundedHttpClient.isRefusal(failure));

        slowAddress.complete("127.0.0.2");
        assertThat(waiting.join().body()).isEqualTo("127.0.0.2");
    }

    @Test
    void shouldKeepAHostNameWithAnUnderscore() throws IOException {
        assertThat(client.send(to("exchange_ledger_1")).header("Asked-For")).hasValue("exchange_ledger_1:" + port);
    }

    @Test
    void shouldSendOnlyToTheGivenAddress() throws IOException {
        final InetAddress given = InetAddress.getByName("127.0.0.2");
        client.send(to("ledger"));

        assertThat(client.send(to("ledger").address(given)).body()).isEqualTo("127.0.0.2");
        assertThatThrownBy(() -> client.send(to("127.0.0.1").address(given)))
                .isInstanceOf(ConnectException.class)
                .hasMessage("the connection does not lead to 127.0.0.2");
    }

    private HttpCall to(final String host) {
        return HttpCall.get("http://" + host + ":" + port);
    }

    private InetAddress resolve(final String host) throws UnknownHostException {
        if (host.equals("slow")) {
            return InetAddress.getByName(slowAddress.join());
        }
        if (address == null) {
            throw new UnknownHostException(host);
        }
        return InetAddress.getByName(address);
    }
}
