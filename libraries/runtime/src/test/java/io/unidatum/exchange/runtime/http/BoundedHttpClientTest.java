package io.unidatum.exchange.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.testing.StallingServer;
import io.unidatum.exchange.testing.StallingServer.Mode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
class BoundedHttpClientTest {
    private static final Duration SHORT = Duration.ofMillis(150);
    private static final Duration NEVER = Duration.ofHours(1);
    private static final int LIMIT = 300_000;

    private final BoundedHttpClient client = new BoundedHttpClient(NEVER, LIMIT);

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "HEADERS_ONLY", "DRIPS_HEADERS", "DRIPS_BODY"})
    void shouldGiveUpAtTheDeadlineAndCloseTheConnection(final Mode mode) throws IOException {
        try (StallingServer server = new StallingServer(mode)) {
            final HttpCall request = HttpCall.get(server.url().toString()).timeout(SHORT);

            // On a busy machine the deadline can pass while the client is still connecting.
            assertThatThrownBy(() -> client.send(request))
                    .isInstanceOfAny(HttpTimeoutException.class, ConnectException.class)
                    .hasMessageContaining("timed out");
            assertThatThrownBy(() -> stream(request, LIMIT))
                    .isInstanceOfAny(HttpTimeoutException.class, ConnectException.class)
                    .hasMessageContaining("timed out");
            await().until(() -> server.openConnections() == 0);
        }
    }

    @Test
    void shouldReportATimeoutOnceTheRequestHasBeenSent() throws IOException {
        try (StallingServer server = new StallingServer(Mode.SILENT)) {
            // On a busy machine the deadline can pass while the client is still connecting.
            await().untilAsserted(() -> assertThatThrownBy(() ->
                            client.send(HttpCall.get(server.url().toString()).timeout(SHORT)))
                    .isInstanceOf(HttpTimeoutException.class));
        }
    }

    @Test
    void shouldAbortAnEndlessBody() throws IOException {
        try (StallingServer server = new StallingServer(Mode.FLOODS)) {
            final HttpCall request = HttpCall.get(server.url().toString());

            assertThatThrownBy(() -> client.send(request)).isInstanceOf(ResponseTooLargeException.class);
            assertThatThrownBy(() -> stream(request, LIMIT)).isInstanceOf(ResponseTooLargeException.class);
            await().until(() -> server.openConnections() == 0);
        }
    }

    @Test
    void shouldDeliverABodyOfExactlyTheLimit() throws IOException {
        final byte[] body = new byte[LIMIT];
        new Random(1).nextBytes(body);
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        try {
            final HttpCall request =
                    HttpCall.get("http://127.0.0.1:" + server.getAddress().getPort());

            assertThat(client.sendForBytes(request).body()).isEqualTo(body);
            assertThat(stream(request, LIMIT)).isEqualTo(body);
            assertThatThrownBy(() -> stream(request, LIMIT - 1)).isInstanceOf(ResponseTooLargeException.class);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void shouldLetAReaderBeInterrupted() throws IOException {
        try (StallingServer server = new StallingServer(Mode.HEADERS_ONLY)) {
            final Thread caller = Thread.currentThread();

            assertThatThrownBy(() -> client.stream(HttpCall.get(server.url().toString()), LIMIT, response -> {
                        caller.interrupt();
                        return response.body().read();
                    }))
                    .isInstanceOf(InterruptedIOException.class);
            assertThat(Thread.interrupted()).isTrue();
            await().until(() -> server.openConnections() == 0);
        }
    }

    @Test
    void shouldQueueCallsUpToALimit() throws IOException {
        final BoundedHttpClient.Context limits = new BoundedHttpClient.Context(NEVER, LIMIT);
        limits.maxConnections = 1;
        limits.maxWaiting = 2;
        final BoundedHttpClient narrow = new BoundedHttpClient(limits);
        try (StallingServer server = new StallingServer(Mode.HEADERS_ONLY)) {
            final HttpCall request = HttpCall.get(server.url().toString());
            final CompletableFuture<?> active = narrow.sendAsync(request);
            final HttpCall impatient = HttpCall.get(server.url().toString()).timeout(SHORT);
            assertThatThrownBy(() -> narrow.send(impatient))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("timed out");

            // The expired call keeps its place until its turn comes, but is then not sent.
            final CompletableFuture<?> waiting = narrow.sendAsync(request);
            assertThatThrownBy(() -> narrow.send(request)).isInstanceOf(ConnectException.class);
            await().until(() -> server.requests() == 1);

            active.cancel(true);
            await().until(() -> server.requests() == 2);
            waiting.cancel(true);
        }
    }

    private byte[] stream(final HttpCall request, final long maxBytes) throws IOException {
        return client.stream(request, maxBytes, response -> response.body().readAllBytes());
    }
}
