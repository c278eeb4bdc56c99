package io.unidatum.exchange.apitests.marketdata;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.driver.stream.FollowedBook.Order;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Subscribes to the channel level3, and checks each message as the test reads it. */
final class FollowedOrders {
    private final FollowedBook book = new FollowedBook();
    private final WsClient client;

    FollowedOrders(final WsClient client, final String symbol) {
        this.client = client;
        client.send("{\"type\":\"subscribe\",\"channel\":\"level3\",\"symbol\":\"" + symbol + "\"}");
        assertThat(next().get("snapshot").asBoolean()).isTrue();
    }

    long sequence() {
        return book.sequence();
    }

    /** Returns the bids and then the asks, each in matching priority. */
    List<Order> orders() {
        return book.orders();
    }

    void until(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            next();
        }
    }

    JsonNode next() {
        final JsonNode message = client.next("level3");
        book.applyChecked(message);
        return message;
    }
}
