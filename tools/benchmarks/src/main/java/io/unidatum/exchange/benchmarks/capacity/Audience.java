package io.unidatum.exchange.benchmarks.capacity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * WebSocket clients that are spread over the markets. Each follows the book of its market. Thousands of them must cost
 * little beside the exchange, so they share one event loop instead of using the driver's connection.
 */
final class Audience implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int BATCH = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final List<Viewer> viewers = new ArrayList<>();
    private final RunningExchange exchange;
    private final Size size;
    private final WebSocketClient client;

    Audience(final RunningExchange exchange, final Size size) {
        this.exchange = exchange;
        this.size = size;
        client = vertx.createWebSocketClient(new WebSocketClientOptions().setMaxConnections(2 * size.webSockets()));
    }

    /**
     * Opens all sockets, and waits until each has received bids. The gateway must already have closed any sockets from
     * an earlier call.
     */
    void connect() throws TimeoutException {
        viewers.clear();
        while (viewers.size() < size.webSockets()) {
            final List<Future<?>> opening = new ArrayList<>();
            while (opening.size() < BATCH && viewers.size() < size.webSockets()) {
                final Viewer viewer = new Viewer(Population.symbol(viewers.size() % size.markets()));
                viewers.add(viewer);
                opening.add(open().compose(viewer::subscribe));
            }
            Future.all(opening).await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        Await.until(
                "every WebSocket shows bids", TIMEOUT, () -> viewers.stream().allMatch(Viewer::hasBids));
    }

    /** Tries to open one more socket, and returns the HTTP status of its handshake. */
    int statusOfAnother() throws TimeoutException {
        return open().map(101)
                .otherwise(failure -> failure instanceof UpgradeRejectedException refusal ? refusal.getStatus() : 0)
                .await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Waits until no client's book contains a bid, and returns descriptions of any problems. */
    List<String> awaitEmptyBooks() {
        return Await.problems("empty books", TIMEOUT, () -> viewers.stream().noneMatch(Viewer::hasBids));
    }

    long closed() {
        return viewers.stream().filter(viewer -> viewer.isClosed).count();
    }

    @Override
    public void close() {
        vertx.close().await();
    }

    private Future<WebSocket> open() {
        return client.connect(exchange.ports().webSocket(0), exchange.host(), "/");
    }

    private static final class Viewer {
        private final String symbol;
        private final FollowedBook book = new FollowedBook();
        private volatile boolean isClosed;

        private Viewer(final String symbol) {
            this.symbol = symbol;
        }

        private Future<Void> subscribe(final WebSocket socket) {
            socket.textMessageHandler(this::onText);
            socket.exceptionHandler(failure -> isClosed = true);
            socket.closeHandler(ignored -> isClosed = true);
            return socket.writeTextMessage(JsonObject.of("type", "subscribe", "channel", "orderbook", "symbol", symbol)
                    .encode());
        }

        private boolean hasBids() {
            return !book.bids().isEmpty();
        }

        private void onText(final String text) {
            try {
                final JsonNode message = MAPPER.readTree(text);
                if ("orderbook".equals(message.path("type").asText())) {
                    book.apply(message);
                }
            } catch (final JsonProcessingException ex) {
                throw new IllegalStateException("not JSON: " + text, ex);
            }
        }
    }
}
