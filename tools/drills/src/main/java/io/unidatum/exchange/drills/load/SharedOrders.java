package io.unidatum.exchange.drills.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * State shared by the clients of one account: the orders that may be open, and the highest sequence seen. Sharing it
 * makes the clients race on the same orders. Thread safe.
 */
final class SharedOrders {
    private static final int MAX_ORDERS = 200;

    /**
     * An order that was sent.
     *
     * @param orderId 0 until it is acknowledged.
     */
    record Known(String clientOrderId, long orderId, LoadMarket market) {}

    private final List<Known> orders = new ArrayList<>();
    private long sequence;

    /** Remembers an order that is sent and may rest. */
    synchronized Known sent(final String clientOrderId, final LoadMarket market) {
        if (orders.size() >= MAX_ORDERS) {
            orders.remove(0);
        }
        final Known known = new Known(clientOrderId, 0, market);
        orders.add(known);
        return known;
    }

    /** Records the order id from an acknowledgement. */
    synchronized void acknowledged(final String clientOrderId, final long orderId) {
        for (int i = orders.size() - 1; i >= 0; i--) {
            final Known known = orders.get(i);
            if (known.clientOrderId().equals(clientOrderId)) {
                orders.set(i, new Known(clientOrderId, orderId, known.market()));
                return;
            }
        }
    }

    /** Removes an order that is closed or was never accepted. */
    synchronized void closed(final String clientOrderId) {
        orders.removeIf(known -> known.clientOrderId().equals(clientOrderId));
    }

    /** Records a sequence seen in a response. */
    synchronized void seen(final long reported) {
        sequence = Math.max(sequence, reported);
    }

    /** Returns the highest sequence seen in a response. */
    synchronized long sequence() {
        return sequence;
    }

    /** Returns the number of orders that may be open. */
    synchronized int count() {
        return orders.size();
    }

    /** Returns a random order, or null if there are none. */
    synchronized Known any(final Random random) {
        return orders.isEmpty() ? null : orders.get(random.nextInt(orders.size()));
    }
}
