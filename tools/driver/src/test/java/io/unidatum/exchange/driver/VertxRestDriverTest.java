package io.unidatum.exchange.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VertxRestDriverTest {
    private static final List<String> PATHS =
            IntStream.range(0, 20).mapToObj(i -> "/echo/" + i).toList();

    private final EchoServer server = new EchoServer();

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void shouldQueueRequestsBeyondTheLimitOfConnections() {
        try (VertxRestDriver rest = pooled()) {
            final List<RestResponse> responses = sendAll(rest);

            assertThat(distinct(responses, "connection")).hasSize(1);
            assertThat(distinct(responses, "account")).containsExactly("1001");
        }
    }

    @Test
    void shouldKeepPipelinedRequestsInOrder() {
        try (VertxRestDriver rest =
                VertxRestDriver.ordered(EchoServer.HOST, server.port(), IllegalStateException::new)) {
            final List<RestResponse> responses = sendAll(rest);

            assertThat(server.paths()).containsExactlyElementsOf(PATHS);
            assertThat(distinct(responses, "version")).containsExactly("HTTP_2");
            assertThat(distinct(responses, "connection")).hasSize(1);
        }
    }

    @Test
    void shouldSendTheTimeOfTheCallWithAnOrder() {
        try (VertxRestDriver rest = pooled()) {
            final long beforeMs = System.currentTimeMillis();
            final CompletableFuture<RestResponse> response = rest.send(RestRequest.of("POST", "/echo", "{}"));
            final long afterMs = System.currentTimeMillis();

            assertThat(response.join().body().path("time").asLong()).isBetween(beforeMs, afterMs);
        }
    }

    @Test
    void shouldReportFailuresWithTheCallersException() {
        try (VertxRestDriver rest = pooled()) {
            assertThatThrownBy(() -> rest.get("/busy", 0))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("GET /busy was answered 503");
            assertThatThrownBy(() -> rest.get("/closed", 0))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("the exchange does not answer at");
        }
    }

    private VertxRestDriver pooled() {
        return VertxRestDriver.pooled(EchoServer.HOST, server.port(), 1, IllegalStateException::new);
    }

    /** Sends all requests before it waits for the first response. */
    private static List<RestResponse> sendAll(final VertxRestDriver rest) {
        final List<CompletableFuture<RestResponse>> sent = PATHS.stream()
                .map(path -> rest.send(RestRequest.get(path, 1001)))
                .toList();
        return sent.stream().map(CompletableFuture::join).toList();
    }

    private static List<String> distinct(final List<RestResponse> responses, final String field) {
        return responses.stream()
                .map(response -> response.text(field))
                .distinct()
                .toList();
    }
}
