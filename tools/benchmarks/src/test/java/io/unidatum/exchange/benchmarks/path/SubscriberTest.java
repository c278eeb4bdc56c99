package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the load generator's WebSocket client against a real server. */
class SubscriberTest {
    @Test
    void shouldSubscribeReadMessagesOfAllLengthsAndAnswerPings() throws Exception {
        final List<String> messages = List.of("short", "m".repeat(125), "m".repeat(126), "m".repeat(30_000), "last");
        final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        final Vertx vertx = Vertx.vertx();
        try (Poller poller = new Poller()) {
            final HttpServer server = vertx.createHttpServer()
                    .webSocketHandler(socket -> socket.textMessageHandler(subscription -> {
                        received.add(subscription);
                        messages.forEach(socket::writeTextMessage);
                        socket.pongHandler(pong -> received.add(pong.toString()));
                        socket.writePing(Buffer.buffer("are you there"));
                    }))
                    .listen(0, "127.0.0.1")
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get();
            FeedChannel.TRADES.subscribe(poller, server.actualPort(), "DEC/USD", null, received::add);
            poller.start();
            assertThat(received.poll(60, TimeUnit.SECONDS)).contains("\"channel\":\"trades\"");
            for (final String message : messages) {
                assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo(message);
            }
            assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo("are you there");
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get();
        }
    }
}
