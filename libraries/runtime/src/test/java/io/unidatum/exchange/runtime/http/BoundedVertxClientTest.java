package io.unidatum.exchange.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.StallingServer;
import io.unidatum.exchange.testing.StallingServer.Mode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class BoundedVertxClientTest {
    private static final String CONTAINER = "exchange_ledger_1";
    private static final Duration SHORT = Duration.ofMillis(200);
    private static final Duration LONG = Duration.ofMinutes(1);

    private static Vertx vertx;

    private final BoundedVertxClient client = new BoundedVertxClient(
            vertx,
            new HttpClientOptions(),
            new PoolOptions().setHttp1MaxSize(1),
            100_000,
            new HostLookups(host -> InetAddress.getLoopbackAddress()));

    @BeforeAll
    static void start() {
        vertx = Vertx.vertx();
    }

    @AfterAll
    static void stop() {
        vertx.close().await();
    }

    @ParameterizedTest
    @EnumSource(names = "FLOODS", mode = EnumSource.Mode.EXCLUDE)
    void shouldHangUpAtTheDeadline(final Mode mode) throws IOException {
        try (StallingServer server = new StallingServer(mode)) {
            // On a busy machine, the timeout may expire before the client has connected.
            await().untilAsserted(
                            () -> assertThatThrownBy(client.get(server.url().toString(), SHORT)::await)
                                    .isInstanceOf(HttpTimeoutException.class));

            await().until(() -> server.openConnections() == 0);
        }
    }

    @Test
    void shouldHangUpOnABodyThatIsTooLong() throws IOException {
        try (StallingServer server = new StallingServer(Mode.FLOODS)) {
            assertThatThrownBy(client.get(server.url().toString(), LONG)::await)
                    .isInstanceOf(ResponseTooLargeException.class);

            await().until(() -> server.openConnections() == 0);
        }
    }

    @Test
    void shouldDistinguishAnUnsentCallFromAnInterruptedOne() throws IOException {
        final Future<BoundedVertxClient.Response> first;
        try (StallingServer server = new StallingServer(Mode.HEADERS_ONLY)) {
            first = client.get(server.url().toString(), LONG);
            await().until(() -> server.requests() == 1);

            assertThatThrownBy(client.get(server.url().toString(), SHORT)::await)
                    .isInstanceOf(NotSentException.class);
        }
        assertThatThrownBy(first::await)
                .isInstanceOf(IOException.class)
                .isNotInstanceOfAny(NotSentException.class, HttpTimeoutException.class);
    }

    @Test
    void shouldKeepAHostNameWithAnUnderscoreAndTheCallersContext() {
        final int port = vertx.createHttpServer()
                .requestHandler(request -> request.response().end(request.getHeader("Host")))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        final String host = CONTAINER + ":" + port;
        final CompletableFuture<String> seen = new CompletableFuture<>();
        final Context caller = vertx.getOrCreateContext();

        caller.runOnContext(start -> client.get("http://" + host, LONG)
                .map(response ->
                        Vertx.currentContext() == caller ? response.body().toString() : "another context")
                .onSuccess(seen::complete)
                .onFailure(seen::completeExceptionally));

        assertThat(seen.join()).isEqualTo(host);
    }

    /** A response would be lost if the caller's thread attached the reader. The race shows best on a single core. */
    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLoseNoResponseForACallerOutsideVertx(final boolean isServerGiven) {
        final int port = vertx.createHttpServer()
                .requestHandler(request -> request.response().end("ok"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        final RequestOptions request = new RequestOptions().setHost(CONTAINER).setPort(port);
        if (isServerGiven) {
            request.setServer(SocketAddress.inetSocketAddress(port, "127.0.0.1"));
        }

        for (int i = 0; i < 10_000; i++) {
            assertThat(client.send(request, null, LONG).await().body())
                    .as("call %d", i)
                    .hasToString("ok");
        }
    }
}
