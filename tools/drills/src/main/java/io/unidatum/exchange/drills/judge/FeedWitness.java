package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.RedisCommands;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.stream.WsConnection;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Subscribes to one book on each gateway's WebSocket, and reconnects after a disconnect. Each update must start where
 * the previous one ended, which exposes gaps and duplicates. Thread safe.
 */
public final class FeedWitness implements AutoCloseable {
    private static final String SYMBOL = "DEC/USD";
    private static final String SUBSCRIBE =
            "{\"type\":\"subscribe\",\"channel\":\"orderbook\",\"symbol\":\"" + SYMBOL + "\",\"depth\":5}";
    private static final long PAUSE_MS = 250;

    private final Executor later = CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS);
    private final RunningExchange exchange;
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final FeedJudge judge;
    private volatile boolean closed;

    /**
     * Subscribes on every gateway.
     *
     * @param timeout the maximum time for a gateway to resume sending updates.
     */
    public FeedWitness(final RunningExchange exchange, final Duration timeout) {
        this.exchange = exchange;
        for (int copy = 0; copy < exchange.copies("GATEWAYS"); copy++) {
            subscribers.add(new Subscriber(exchange.ports().webSocket(copy)));
        }
        judge = new FeedJudge(
                subscribers.stream().map(subscriber -> subscriber.book).toList(), timeout);
        subscribers.forEach(Subscriber::connect);
    }

    /**
     * Waits until every subscriber receives a new update. The load must be running.
     *
     * @throws IllegalStateException on timeout; the message names the subscriber.
     */
    public void awaitUpdates(final String after) {
        judge.awaitUpdates(after);
    }

    /**
     * Verifies the received updates. The final sequence is read from Redis, so the load must have stopped and Redis
     * must have caught up with the journal.
     */
    public void judge(final Verdict verdict) throws IOException {
        final long last = new ObjectMapper()
                .readTree(RedisCommands.execute(exchange, "GET", "md:book:" + SYMBOL))
                .path("sequence")
                .asLong();
        judge.judge(last, verdict);
    }

    @Override
    public void close() {
        closed = true;
        subscribers.forEach(Subscriber::abort);
    }

    /** One WebSocket subscription. The listener methods are never called concurrently. */
    private final class Subscriber implements WsConnection.Listener {
        private final int port;
        private final ReceivedUpdates book;
        private volatile WsConnection socket;

        Subscriber(final int port) {
            this.port = port;
            book = new ReceivedUpdates("the subscriber of port " + port);
        }

        void connect() {
            if (closed) {
                return;
            }
            final URI uri = URI.create("ws://" + exchange.host() + ":" + port + "/");
            WsConnection.open(exchange.http().newWebSocketBuilder(), uri, this).whenComplete((opened, failure) -> {
                if (failure != null) {
                    connectLater();
                }
            });
        }

        void abort() {
            final WsConnection current = socket;
            if (current != null) {
                current.close();
            }
        }

        @Override
        public void onOpen(final WsConnection opened) {
            socket = opened;
            subscribe();
        }

        @Override
        public void onText(final String text) {
            if (!book.take(text)) {
                // A gateway that has just been started does not know the symbols yet.
                later.execute(this::subscribe);
            }
        }

        @Override
        public void onClose(final WsConnection from, final String reason) {
            connectLater();
        }

        private void subscribe() {
            socket.send(SUBSCRIBE);
        }

        private void connectLater() {
            book.cutOff();
            later.execute(this::connect);
        }
    }
}
