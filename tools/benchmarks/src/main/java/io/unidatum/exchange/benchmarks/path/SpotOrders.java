package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.ApiKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Builds limit orders for the Binance-compatible API. Each has a unique id and is signed when it is sent. One account
 * sells and the other buys, at one price.
 */
final class SpotOrders {
    private final ApiKey seller;
    private final ApiKey buyer;
    private final AtomicLong ids = new AtomicLong();

    SpotOrders(final ApiKey seller, final ApiKey buyer) {
        this.seller = seller;
        this.buyer = buyer;
    }

    /** Returns the next order as an HTTP request. */
    ByteBuffer nextRequest() {
        final long id = ids.incrementAndGet();
        final boolean sells = id % 2 == 0;
        final ApiKey key = sells ? seller : buyer;
        final String query = "symbol=DECUSD&side=" + (sells ? "SELL" : "BUY")
                + "&type=LIMIT&timeInForce=GTC&quantity=0.1&price=100&newClientOrderId=b" + id + "&timestamp="
                + System.currentTimeMillis();
        return request("POST /api/v3/order?" + query + "&signature=" + key.signSpot(query)
                + " HTTP/1.1\r\nHost: localhost\r\nX-MBX-APIKEY: " + key.id() + "\r\nContent-Length: 0\r\n\r\n");
    }

    private static ByteBuffer request(final String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }
}
