package io.unidatum.exchange.client.market;

import io.unidatum.exchange.protocol.FeedLayout;

/**
 * One side's orders in price-time priority. The first {@link FeedLayout#MAX_ORDERS} form the window of the netted level
 * 3 feed. No operation traverses the queue. Not thread safe.
 */
public final class OrderQueue {
    /** Sentinel before the best order, so that every order has a predecessor. */
    private final RestingOrder head = new RestingOrder();

    private final WindowChanges changes = new WindowChanges();
    private final PriceLevels levels;
    private RestingOrder windowEnd = head;
    private boolean recordsChanges;
    private int windowSize;
    private int size;

    OrderQueue(final PriceLevels levels) {
        this.levels = levels;
        head.isInWindow = true;
    }

    /** The best order; null if there is none. */
    public RestingOrder first() {
        return head.next;
    }

    public int size() {
        return size;
    }

    public int windowSize() {
        return windowSize;
    }

    /** The changes in the window, while {@link Book#recordWindowChanges} is on. Their reader must clear them. */
    public WindowChanges changes() {
        return changes;
    }

    void recordChanges(final boolean isOn) {
        recordsChanges = isOn;
        changes.clear();
    }

    /** Appends an order to its price level, which must already exist in {@code levels}. */
    void add(final RestingOrder order, final long publicId, final long price, final long displayed) {
        order.publicId = publicId;
        order.price = price;
        order.displayed = displayed;
        size++;
        final RestingOrder ahead = levels.replaceLastOrder(order);
        final RestingOrder previous = ahead == null ? head : ahead;
        link(order, previous.next);
        link(previous, order);
        if (previous.isInWindow && previous != windowEnd) {
            setInWindow(order, true);
        }
        fitWindow();
    }

    /** Reduces an order's displayed quantity, and removes the order when that reaches 0. */
    void take(final RestingOrder order, final long quantity) {
        order.displayed -= quantity;
        if (order.isInWindow) {
            noteChange(order, order.displayed + quantity, order.displayed);
        }
        if (order.displayed > 0) {
            return;
        }
        size--;
        final RestingOrder previous = order.previous;
        final boolean isLastOfLevel = order.next == null || order.next.price != order.price;
        if (isLastOfLevel && previous.price == order.price) {
            levels.replaceLastOrder(previous);
        }
        link(previous, order.next);
        // The order may be kept as history, and must not keep its former neighbours alive.
        order.previous = null;
        order.next = null;
        if (order.isInWindow) {
            windowEnd = order == windowEnd ? previous : windowEnd;
            setInWindow(order, false);
            fitWindow();
        }
    }

    /** Gives the orders consecutive ids after {@code lastId}, and discards the changes that name the old ones. */
    void renumber(final long lastId) {
        long id = lastId;
        for (RestingOrder order = head.next; order != null; order = order.next) {
            order.publicId = ++id;
        }
        changes.clear();
    }

    private void fitWindow() {
        if (windowSize > FeedLayout.MAX_ORDERS) {
            setInWindow(windowEnd, false);
            windowEnd = windowEnd.previous;
        } else if (windowSize < FeedLayout.MAX_ORDERS && windowEnd.next != null) {
            windowEnd = windowEnd.next;
            setInWindow(windowEnd, true);
        }
    }

    private void setInWindow(final RestingOrder order, final boolean isInWindow) {
        order.isInWindow = isInWindow;
        windowSize += isInWindow ? 1 : -1;
        noteChange(order, isInWindow ? 0 : order.displayed, isInWindow ? order.displayed : 0);
    }

    private void noteChange(final RestingOrder order, final long before, final long after) {
        if (recordsChanges) {
            changes.add(order, before, after);
        }
    }

    private static void link(final RestingOrder first, final RestingOrder second) {
        first.next = second;
        if (second != null) {
            second.previous = first;
        }
    }
}
