package io.unidatum.exchange.apitests.marketdata;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32;

/** A client of the channel level3, written from the manual alone. It checks each message's sequence and checksum. */
final class FollowedOrders {
    static final int BUY = 1;
    static final int SELL = 2;

    private final Map<Long, Order> orders = new HashMap<>();
    private final WsClient client;
    private long sequence;

    record Order(int side, long price, long quantity, long id) {}

    FollowedOrders(final WsClient client, final String symbol) {
        this.client = client;
        client.send("{\"type\":\"subscribe\",\"channel\":\"level3\",\"symbol\":\"" + symbol + "\"}");
        assertThat(next().get("snapshot").asBoolean()).isTrue();
    }

    static long units(final JsonNode amount) {
        return new BigDecimal(amount.asText()).movePointRight(8).longValueExact();
    }

    long sequence() {
        return sequence;
    }

    /** Returns the bids and then the asks, each in matching priority. */
    List<Order> orders() {
        return orders.values().stream()
                .sorted(Comparator.comparingInt(Order::side)
                        .thenComparingLong(order -> order.side() == BUY ? -order.price() : order.price())
                        .thenComparingLong(Order::id))
                .toList();
    }

    void until(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            next();
        }
    }

    JsonNode next() {
        final JsonNode message = client.next("level3");
        if (message.get("snapshot").asBoolean()) {
            orders.clear();
        } else {
            assertThat(message.get("previous_sequence").asLong()).isEqualTo(sequence);
        }
        sequence = message.get("sequence").asLong();
        apply(BUY, message.get("bids"));
        apply(SELL, message.get("asks"));
        long sum = 0;
        for (final Order order : orders.values()) {
            final CRC32 crc = new CRC32();
            crc.update(ByteBuffer.allocate(25)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(order.price())
                    .putLong(order.quantity())
                    .putLong(order.id())
                    .put((byte) order.side())
                    .array());
            sum += crc.getValue();
        }
        assertThat(message.get("checksum").asLong()).isEqualTo(sum % (1L << 32));
        return message;
    }

    private void apply(final int side, final JsonNode entries) {
        for (final JsonNode entry : entries) {
            final Order order = new Order(
                    side, units(entry.get(0)), units(entry.get(1)), entry.get(2).asLong());
            if (order.quantity() == 0) {
                assertThat(orders.remove(order.id())).isNotNull();
            } else {
                orders.put(order.id(), order);
            }
        }
    }
}
