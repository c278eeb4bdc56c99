package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.Side;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The orders in an instrument's book, in the order in which they trade. Read it on the view's thread. */
public final class RestingOrders {
    private final NavigableMap<Long, LinkedHashSet<OrderView>> bids = new TreeMap<>(Comparator.reverseOrder());
    private final NavigableMap<Long, LinkedHashSet<OrderView>> asks = new TreeMap<>();

    RestingOrders() {}

    /** The price that trades first, in 10<sup>-8</sup> quote per base; 0 if the side is empty. */
    public long bestPrice(final Side side) {
        final NavigableMap<Long, LinkedHashSet<OrderView>> levels = levels(side);
        return levels.isEmpty() ? 0 : levels.firstKey();
    }

    /** Walks through a side, best price first and each level in queue order, until the visitor returns false. */
    public void visit(final Side side, final Predicate<OrderView> visitor) {
        for (final LinkedHashSet<OrderView> level : levels(side).values()) {
            for (final OrderView order : level) {
                if (!visitor.test(order)) {
                    return;
                }
            }
        }
    }

    /** Adds or moves an order to the back of its level. */
    void rest(final OrderView order, final long displayed) {
        remove(order);
        order.displayed(displayed);
        levels(order.side())
                .computeIfAbsent(order.price(), price -> new LinkedHashSet<>())
                .add(order);
    }

    /** Removes an order if it is in the book. Call this before changing the order's price. */
    void remove(final OrderView order) {
        if (order.displayed() != 0) {
            final NavigableMap<Long, LinkedHashSet<OrderView>> levels = levels(order.side());
            final LinkedHashSet<OrderView> level = levels.get(order.price());
            level.remove(order);
            if (level.isEmpty()) {
                levels.remove(order.price());
            }
            order.displayed(0);
        }
    }

    /** Deducts a fill from the displayed quantity. An exhausted iceberg is removed until its refill event. */
    void traded(final OrderView order, final long quantity) {
        if (order.displayed() > quantity) {
            order.displayed(order.displayed() - quantity);
        } else {
            remove(order);
        }
    }

    private NavigableMap<Long, LinkedHashSet<OrderView>> levels(final Side side) {
        return side == Side.BUY ? bids : asks;
    }
}
