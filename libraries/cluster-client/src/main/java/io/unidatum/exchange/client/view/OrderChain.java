package io.unidatum.exchange.client.view;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An intrusive linked list of an account's open or closed orders. Unlike a hash table, it retains no memory after its
 * orders are removed. It cannot be modified through the collection interface.
 */
final class OrderChain extends AbstractCollection<OrderView> {
    private OrderView first;
    private OrderView last;
    private int size;
    private boolean isSortedById = true;

    @Override
    public int size() {
        return size;
    }

    @Override
    public Iterator<OrderView> iterator() {
        return walk(first, true).iterator();
    }

    /** Streams a chain forwards or backwards, beginning with {@code start}. The stream is empty if that is null. */
    static Stream<OrderView> walk(final OrderView start, final boolean forwards) {
        return Stream.iterate(
                start, Objects::nonNull, order -> forwards ? order.nextInAccount : order.previousInAccount);
    }

    OrderView first() {
        return first;
    }

    OrderView last() {
        return last;
    }

    void append(final OrderView order) {
        order.previousInAccount = last;
        order.nextInAccount = null;
        if (last == null) {
            first = order;
        } else {
            last.nextInAccount = order;
            isSortedById &= last.orderId() < order.orderId();
        }
        last = order;
        size++;
    }

    void unlink(final OrderView order) {
        if (order == first) {
            first = order.nextInAccount;
        } else {
            order.previousInAccount.nextInAccount = order.nextInAccount;
        }
        if (order == last) {
            last = order.previousInAccount;
        } else {
            order.nextInAccount.previousInAccount = order.previousInAccount;
        }
        order.previousInAccount = null;
        order.nextInAccount = null;
        size--;
    }

    /** Sorts the chain if necessary. The journal opens orders in order of id, but a state image lists them by book. */
    OrderChain sortedById() {
        if (!isSortedById) {
            final List<OrderView> orders = new ArrayList<>(this);
            orders.sort(Comparator.comparingLong(OrderView::orderId));
            first = null;
            last = null;
            size = 0;
            isSortedById = true;
            orders.forEach(this::append);
        }
        return this;
    }
}
