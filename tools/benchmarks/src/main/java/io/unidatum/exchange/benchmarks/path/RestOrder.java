package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.driver.Trader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** A limit order that can be sent any number of times over REST. Thread safe. */
final class RestOrder {
    private static final String PATH = "/api/v1/orders";

    /** Without an idempotency key, equal orders that are signed in the same millisecond would be one order. */
    private static final AtomicLong IDEMPOTENCY_KEYS = new AtomicLong();

    private final ApiKey key;
    private final String body;

    RestOrder(final ApiKey key, final OrderKind kind, final String side, final String quantity) {
        this.key = key;
        body = Trader.limit(kind.symbol(), side, quantity, "100")
                .put("time_in_force", kind.timeInForce().name())
                .toString();
    }

    RestOrder(final ApiKey key, final String symbol, final String side, final String quantity, final String price) {
        this.key = key;
        body = Trader.limit(symbol, side, quantity, price).toString();
    }

    /**
     * Returns a connection's requests. Two accounts trade back and forth at one price, so every second order trades and
     * neither runs out of funds.
     */
    static Supplier<ByteBuffer> backAndForth(final AccountKeys keys, final int connection) {
        final int account = AccountKeys.FIRST_ACCOUNT + 2 * connection % AccountKeys.ACCOUNTS;
        final ApiKey one = keys.of(account);
        final ApiKey other = keys.of(account + 1);
        final List<RestOrder> orders = List.of(
                new RestOrder(one, OrderKind.CROSSING, "sell", "1"),
                new RestOrder(other, OrderKind.CROSSING, "buy", "1"),
                new RestOrder(other, OrderKind.CROSSING, "sell", "1"),
                new RestOrder(one, OrderKind.CROSSING, "buy", "1"));
        final AtomicInteger sent = new AtomicInteger();

        return () -> orders.get(sent.getAndIncrement() % orders.size()).nextRequest();
    }

    /** Returns a new HTTP request, signed at the present time. */
    ByteBuffer nextRequest() {
        final long nowMs = System.currentTimeMillis();
        final long id = IDEMPOTENCY_KEYS.incrementAndGet();
        final String text = "POST " + PATH + " HTTP/1.1\r\nHost: localhost\r\nX-API-Key: " + key.id()
                + "\r\nX-Timestamp: " + nowMs + "\r\nIdempotency-Key: " + id
                + "\r\nX-Signature: " + key.sign(nowMs + "\nPOST\n" + PATH + "\n" + id + "\n" + body)
                + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;

        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }
}
