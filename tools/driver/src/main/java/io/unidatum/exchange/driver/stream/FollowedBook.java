package io.unidatum.exchange.driver.stream;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * A client's copy of an order book, rebuilt from snapshots and updates by the manual's rules alone. It follows the
 * channels {@code orderbook} and {@code level3}, or the depth stream of Binance's API. Prices and quantities are whole
 * numbers of 10<sup>-8</sup>. Thread safe.
 *
 * <p>{@link #apply} trusts a message, and {@link #applyChecked} makes every check that the protocol allows. A crossed
 * book is no error, because a book may cross during an auction.
 */
public final class FollowedBook {
    /** The sequence of a book that has received nothing. */
    public static final long NO_SEQUENCE = -1;

    public static final int BUY = 1;
    public static final int SELL = 2;

    private static final int DECIMALS = 8;
    private static final int CHECKSUM_LEVELS = 100;
    private static final int CHECKSUM_ORDER_LENGTH = 3 * Long.BYTES + 1;

    private final Map<Key, Order> orders = new HashMap<>();
    private long sequence = NO_SEQUENCE;

    /** An order of the channel {@code level3}, or, with id 0, all orders at one price. */
    public record Order(int side, long price, long quantity, long id) {}

    /** Identifies an order by its id alone, and a level by its side and price. */
    private record Key(int side, long price, long id) {}

    /** Creates a book from a depth response of Binance's API. */
    public static FollowedBook ofSpotDepth(final JsonNode depth) {
        final FollowedBook book = new FollowedBook();
        book.change(BUY, depth.required("bids"), false);
        book.change(SELL, depth.required("asks"), false);
        book.sequence = depth.required("lastUpdateId").asLong();
        return book;
    }

    /** Converts a decimal amount to a whole number of 10<sup>-8</sup>. */
    public static long units(final JsonNode amount) {
        return new BigDecimal(amount.asText()).movePointRight(DECIMALS).longValueExact();
    }

    /** Formats the levels of a REST response exactly as they were sent, for comparison with {@link #toString()}. */
    public static String describe(final JsonNode response) {
        return "bids " + response.path("bids") + " asks " + response.path("asks");
    }

    /** Applies a snapshot or an update without checking it. An empty book also accepts a REST response. */
    public synchronized void apply(final JsonNode message) {
        take(message);
    }

    /**
     * Applies a snapshot or an update, and checks its sequence, its entries and its checksum.
     *
     * @throws AssertionError if the message breaks a rule of its channel.
     */
    public synchronized void applyChecked(final JsonNode message) {
        for (final String field : List.of("snapshot", "sequence", "checksum", "bids", "asks")) {
            check(message.hasNonNull(field), "the field " + field + " is missing", message);
        }
        final Optional<String> gap = gapBefore(message);
        check(gap.isEmpty(), gap.orElse(""), message);
        final boolean removedOnlyKnown = take(message);
        if (isLevel3(message)) {
            check(removedOnlyKnown, "an unknown order is removed", message);
        } else {
            checkPlainAmounts(message);
        }
        final long checksum = isLevel3(message) ? checksumOfOrders() : checksumOfLevels();
        check(message.get("checksum").asLong() == checksum, "the book's checksum is " + checksum, message);
    }

    /**
     * Applies an update from the depth stream of Binance's API, unless the book already includes it.
     *
     * @throws AssertionError if changes are missing before the update.
     */
    public synchronized void applySpotUpdate(final JsonNode update) {
        final long last = update.required("u").asLong();
        if (last <= sequence) {
            return;
        }
        check(update.required("U").asLong() <= sequence + 1, "changes after " + sequence + " are missing", update);
        change(BUY, update.required("b"), false);
        change(SELL, update.required("a"), false);
        sequence = last;
    }

    /** Describes the gap or overlap if the message is an update that does not start where the book ends. */
    public synchronized Optional<String> gapBefore(final JsonNode message) {
        final long previous = message.path("previous_sequence").asLong(NO_SEQUENCE);
        return message.path("snapshot").asBoolean() || previous == sequence
                ? Optional.empty()
                : Optional.of("an update follows " + previous + ", the last one ended at " + sequence);
    }

    /** Discards the book, as a client must after a disconnect. */
    public synchronized void clear() {
        orders.clear();
        sequence = NO_SEQUENCE;
    }

    /** Returns the sequence of the last message, or {@link #NO_SEQUENCE}. */
    public synchronized long sequence() {
        return sequence;
    }

    /** Returns a copy of the bid quantities by price, best first. */
    public synchronized NavigableMap<Long, Long> bids() {
        return levels(BUY, Comparator.reverseOrder());
    }

    /** Returns a copy of the ask quantities by price, best first. */
    public synchronized NavigableMap<Long, Long> asks() {
        return levels(SELL, Comparator.naturalOrder());
    }

    /** Returns the bids and then the asks, each in matching priority. */
    public synchronized List<Order> orders() {
        return orders.values().stream()
                .sorted(Comparator.comparingInt(Order::side)
                        .thenComparingLong(order -> order.side() == BUY ? -order.price() : order.price())
                        .thenComparingLong(Order::id))
                .toList();
    }

    /** Lists each side's levels as the REST API does, such as {@code bids [["99.5","2"]] asks []}. */
    @Override
    public synchronized String toString() {
        return "bids " + json(bids()) + " asks " + json(asks());
    }

    /** Returns false if the message removes an entry that the book does not have. */
    private boolean take(final JsonNode message) {
        if (message.path("snapshot").asBoolean()) {
            orders.clear();
        }
        final boolean knewBids = change(BUY, message.path("bids"), isLevel3(message));
        final boolean knewAsks = change(SELL, message.path("asks"), isLevel3(message));
        sequence = message.path("sequence").asLong();
        return knewBids && knewAsks;
    }

    private boolean change(final int side, final JsonNode entries, final boolean haveIds) {
        boolean removedOnlyKnown = true;
        for (final JsonNode entry : entries) {
            final long price = units(entry.get(0));
            final long quantity = units(entry.get(1));
            final long id = haveIds ? entry.get(2).asLong() : 0;
            final Key key = haveIds ? new Key(0, 0, id) : new Key(side, price, 0);
            if (quantity == 0) {
                removedOnlyKnown &= orders.remove(key) != null;
            } else {
                orders.put(key, new Order(side, price, quantity, id));
            }
        }
        return removedOnlyKnown;
    }

    private NavigableMap<Long, Long> levels(final int side, final Comparator<Long> bestFirst) {
        final NavigableMap<Long, Long> levels = new TreeMap<>(bestFirst);
        for (final Order order : orders.values()) {
            if (order.side() == side) {
                levels.merge(order.price(), order.quantity(), Long::sum);
            }
        }
        return levels;
    }

    private long checksumOfLevels() {
        final StringJoiner joined = new StringJoiner("|");
        for (final NavigableMap<Long, Long> side : List.of(bids(), asks())) {
            side.entrySet().stream()
                    .limit(CHECKSUM_LEVELS)
                    .forEach(level -> joined.add(text(level.getKey()) + ":" + text(level.getValue())));
        }
        return crc(joined.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private long checksumOfOrders() {
        long sum = 0;
        for (final Order order : orders.values()) {
            sum += crc(ByteBuffer.allocate(CHECKSUM_ORDER_LENGTH)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(order.price())
                    .putLong(order.quantity())
                    .putLong(order.id())
                    .put((byte) order.side())
                    .array());
        }
        return sum % (1L << Integer.SIZE);
    }

    /** Clients compute the checksum of levels from the text as sent, so each amount must have only one spelling. */
    private static void checkPlainAmounts(final JsonNode message) {
        for (final String side : List.of("bids", "asks")) {
            for (final JsonNode level : message.get(side)) {
                for (final JsonNode amount : List.of(level.get(0), level.get(1))) {
                    check(amount.asText().equals(text(units(amount))), amount + " is not in its plain form", message);
                }
            }
        }
    }

    private static void check(final boolean holds, final String problem, final JsonNode message) {
        if (!holds) {
            throw new AssertionError(problem + ": " + message);
        }
    }

    private static boolean isLevel3(final JsonNode message) {
        return "level3".equals(message.path("type").asText());
    }

    private static long crc(final byte[] bytes) {
        final CRC32 crc = new CRC32();
        crc.update(bytes);
        return crc.getValue();
    }

    private static String json(final Map<Long, Long> side) {
        final StringJoiner levels = new StringJoiner(",", "[", "]");
        side.forEach((price, quantity) -> levels.add("[\"" + text(price) + "\",\"" + text(quantity) + "\"]"));
        return levels.toString();
    }

    private static String text(final long units) {
        return BigDecimal.valueOf(units, DECIMALS).stripTrailingZeros().toPlainString();
    }
}
