package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.Side;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The orders in an instrument's book, in the order in which they trade. Read it on the view's thread. */
public final class RestingOrders {
    // Each price maps to the first order of its level, which is a circular list.
    private final NavigableMap<Long, OrderView> bids = new TreeMap<>(Comparator.reverseOrder());
    private final NavigableMap<Long, OrderView> asks = new TreeMap<>();

    RestingOrders() {}

    /** Returns a side's best price, in units of 10<sup>-8</sup> quote per base; 0 if the side is empty. */
    public long bestPrice(final Side side) {
        final NavigableMap<Long, OrderView> levels = levels(side);
        return levels.isEmpty() ? 0 : levels.firstKey();
    }

    /** Walks through a side, best price first and each level in queue order, until the visitor returns false. */
    public void visit(final Side side, final Predicate<OrderView> visitor) {
        for (final OrderView first : levels(side).values()) {
            OrderView order = first;
            do {
                if (!visitor.test(order)) {
                    return;
                }
                order = order.nextInLevel;
            } while (order != first);
        }
    }

    /** Adds or moves an order to the back of its level. */
    void rest(final OrderView order, final long displayed) {
        remove(order);
        order.displayed(displayed);
        final OrderView first = levels(order.side()).putIfAbsent(order.price(), order);
        if (first == null) {
            link(order, order);
        } else {
            link(first.previousInLevel, order);
            link(order, first);
        }
    }

    /** Removes an order if it is in the book. Call this before changing the order's price. */
    void remove(final OrderView order) {
        if (order.nextInLevel == null) {
            return;
        }
        if (order.nextInLevel == order) {
            levels(order.side()).remove(order.price());
        } else {
            link(order.previousInLevel, order.nextInLevel);
            levels(order.side()).replace(order.price(), order, order.nextInLevel);
        }
        order.previousInLevel = null;
        order.nextInLevel = null;
        order.displayed(0);
    }

    /** Deducts a fill from the displayed quantity. An exhausted iceberg is removed until its refill event. */
    void traded(final OrderView order, final long quantity) {
        if (order.displayed() > quantity) {
            order.displayed(order.displayed() - quantity);
        } else {
            remove(order);
        }
    }

    private NavigableMap<Long, OrderView> levels(final Side side) {
        return side == Side.BUY ? bids : asks;
    }

    private static void link(final OrderView previous, final OrderView next) {
        previous.nextInLevel = next;
        next.previousInLevel = previous;
    }
}
