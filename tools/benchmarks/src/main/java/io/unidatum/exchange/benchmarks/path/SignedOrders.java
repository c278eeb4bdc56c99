package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Builds equivalent limit orders for the native REST API and the common spot API. Each has a unique id and is signed
 * when it is sent. One account sells and the other buys, at one price.
 */
final class SignedOrders {
    private final ApiKey seller;
    private final ApiKey buyer;
    private final AtomicLong ids = new AtomicLong();

    private SignedOrders(final ApiKey seller, final ApiKey buyer) {
        this.seller = seller;
        this.buyer = buyer;
    }

    static SignedOrders withNewKeys(final RunningExchange exchange, final long firstAccount) {
        return new SignedOrders(ApiKey.make(exchange, firstAccount), ApiKey.make(exchange, firstAccount + 1));
    }

    /** Returns the next order as a native REST request. */
    ByteBuffer overRest() {
        final long id = ids.incrementAndGet();
        final boolean sells = sells(id);
        final ApiKey key = sells ? seller : buyer;
        final String body = "{\"symbol\":\"DEC/USD\",\"side\":\"" + (sells ? "sell" : "buy")
                + "\",\"type\":\"limit\",\"quantity\":\"0.1\",\"price\":\"100\",\"client_order_id\":\"b" + id + "\"}";
        final String time = Long.toString(System.currentTimeMillis());
        return request("POST /api/v1/orders HTTP/1.1\r\nHost: localhost\r\nX-API-Key: " + key.id()
                + "\r\nX-Timestamp: " + time + "\r\nX-Signature: "
                + key.sign(time + "\nPOST\n/api/v1/orders\n" + body)
                + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    /** Returns the next order as a common spot API request. */
    ByteBuffer overSpot() {
        final long id = ids.incrementAndGet();
        final boolean sells = sells(id);
        final ApiKey key = sells ? seller : buyer;
        final String query = "symbol=DECUSD&side=" + (sells ? "SELL" : "BUY")
                + "&type=LIMIT&timeInForce=GTC&quantity=0.1&price=100&newClientOrderId=b" + id + "&timestamp="
                + System.currentTimeMillis();
        return request("POST /api/v3/order?" + query + "&signature=" + key.signSpot(query)
                + " HTTP/1.1\r\nHost: localhost\r\nX-MBX-APIKEY: " + key.id() + "\r\nContent-Length: 0\r\n\r\n");
    }

    private static boolean sells(final long id) {
        return id % 2 == 0;
    }

    private static ByteBuffer request(final String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }
}
