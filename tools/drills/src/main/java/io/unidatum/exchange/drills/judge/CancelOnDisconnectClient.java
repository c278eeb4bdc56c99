package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.driver.stream.WsConnection;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A client with one cancel-on-disconnect order. It keeps its connection alive and reconnects immediately, so the order
 * should survive. The checks must run on a single thread; the other methods are thread safe.
 */
final class CancelOnDisconnectClient implements WsConnection.Listener {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int OK = 200;
    /** After this long without a pong, the exchange may legitimately treat the client as disconnected. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private final RunningExchange exchange;
    private final int copy;
    private final Trader trader;
    private final Duration grace;
    private WsConnection socket;
    private boolean isConnecting;
    private boolean isAuthenticated;
    private String lastMessage = "nothing";
    private String orderId = "";
    private boolean wasCutOff;
    private long lastPongNs;
    private int proofs;

    CancelOnDisconnectClient(final RunningExchange exchange, final int copy, final long account, final Duration grace) {
        this.exchange = exchange;
        this.copy = copy;
        this.grace = grace;
        trader = exchange.trader(account, copy);
    }

    /** Maintains the connection and places the order if necessary. Never throws. */
    void maintain() {
        try {
            if (connection() != null) {
                place();
            }
        } catch (final RuntimeException ex) {
            // The gateway is unavailable; retry on the next call.
        }
    }

    /**
     * Checks the order once the exchange is healthy.
     *
     * @param sessionsEnded whether the cluster may have closed the gateway's session.
     * @return the violation, or empty if the order survived or could legitimately be cancelled.
     */
    Optional<String> findViolation(final boolean sessionsEnded) {
        final String id;
        final boolean mayBeGone;
        synchronized (this) {
            id = orderId;
            mayBeGone = grace.isZero() && (wasCutOff || sessionsEnded);
        }
        if (id.isEmpty()) {
            return Optional.empty();
        }
        final RestResponse response = trader.get("/api/v1/orders/" + id);
        if (response.status() == OK && !"disconnect".equals(response.text("cancel_reason")) && !mayBeGone) {
            proofs++;
            return Optional.empty();
        }
        // Replace the order, so that a late cancel caused by this fault is not blamed on the next one.
        trader.cancel(id);
        synchronized (this) {
            orderId = "";
        }
        return mayBeGone
                ? Optional.empty()
                : Optional.of("order " + id + " of account " + trader.account() + ", with " + grace.toSeconds()
                        + " s of grace: " + response.status() + " " + response.body());
    }

    /** Describes why the client has not reconnected, or returns empty if it is authenticated. */
    synchronized Optional<String> disconnectReason() {
        return isAuthenticated
                ? Optional.empty()
                : Optional.of(
                        "the client of account " + trader.account() + " is disconnected; last message: " + lastMessage);
    }

    /** Returns the number of checks in which the order had to survive and did. */
    int proofs() {
        return proofs;
    }

    synchronized void close() {
        if (socket != null) {
            socket.close();
        }
    }

    private synchronized WsConnection connection() {
        if (socket != null) {
            wasCutOff |= System.nanoTime() - lastPongNs > SILENCE_NS;
            socket.ping();
            return isAuthenticated ? socket : null;
        }
        if (!isConnecting) {
            isConnecting = true;
            final int port = exchange.ports().webSocket(copy);
            final URI uri = URI.create("ws://" + exchange.host() + ":" + port + "/");
            WsConnection.open(exchange.http().newWebSocketBuilder(), uri, this)
                    .whenComplete((opened, failure) -> connected(failure == null));
        }
        return null;
    }

    private synchronized void connected(final boolean isOpen) {
        isConnecting = false;
        if (!isOpen) {
            wasCutOff = true;
        }
    }

    private void place() {
        synchronized (this) {
            if (!orderId.isEmpty()) {
                return;
            }
            wasCutOff = false;
        }
        final RestResponse response = trader.place(Trader.limit("DEC/USD", "buy", "1", "80"), trader.account());
        synchronized (this) {
            orderId = response.text("order_id");
        }
    }

    @Override
    public synchronized void onOpen(final WsConnection opened) {
        socket = opened;
        isAuthenticated = false;
        lastPongNs = System.nanoTime();
        opened.send("{\"type\":\"auth\",\"account\":\"" + trader.account()
                + "\",\"cancel_on_disconnect\":true,\"connection_id\":\"" + trader.account()
                + "\",\"grace_ms\":" + grace.toMillis() + "}");
    }

    @Override
    public synchronized void onText(final String text) {
        lastMessage = text;
        try {
            final JsonNode message = MAPPER.readTree(text);
            final String type = message.path("type").asText();
            if ("authenticated".equals(type)) {
                isAuthenticated = true;
            } else if ("error".equals(type) && !isAuthenticated) {
                // A gateway that has just been started does not know the account yet.
                gone();
            }
        } catch (final IOException ex) {
            gone();
        }
    }

    @Override
    public synchronized void onPong() {
        lastPongNs = System.nanoTime();
    }

    @Override
    public synchronized void onClose(final WsConnection from, final String reason) {
        if (from == socket) {
            gone();
        }
    }

    private void gone() {
        wasCutOff = true;
        if (socket != null) {
            socket.close();
        }
        socket = null;
        isAuthenticated = false;
    }
}
