package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.protocol.FeedLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * One side's orders in price-time priority. The first {@link FeedLayout#MAX_ORDERS} form the published window. No
 * operation traverses the queue. Does not allocate in steady state. Not thread safe.
 */
final class OrderQueue {
    /** The maximum number of pooled orders. Without a limit, every market would retain its peak memory usage. */
    private static final int MAX_FREE = 256;

    private final List<RestingOrder> touched = new ArrayList<>();

    /** Sentinel before the best order, so that every order has a predecessor. */
    private final RestingOrder head = new RestingOrder();

    private final BookSide levels;
    private RestingOrder windowEnd = head;
    private RestingOrder free;
    private int freeCount;
    private int windowSize;

    OrderQueue(final BookSide levels) {
        this.levels = levels;
        head.isInWindow = true;
    }

    /** The best order; null if there is none. */
    RestingOrder first() {
        return head.next;
    }

    int windowSize() {
        return windowSize;
    }

    /** The orders whose visible quantity may differ from the published one. */
    List<RestingOrder> touched() {
        return touched;
    }

    /** Appends an order to its price level, which must already exist in {@code levels}. */
    RestingOrder add(final long publicId, final long price, final long quantity) {
        final RestingOrder order = acquire();
        order.publicId = publicId;
        order.price = price;
        order.quantity = quantity;

        final RestingOrder ahead = levels.replaceLastOrder(order);
        final RestingOrder previous = ahead == null ? head : ahead;
        link(order, previous.next);
        link(previous, order);

        if (previous.isInWindow && previous != windowEnd) {
            setInWindow(order, true);
        }
        fitWindow();
        return order;
    }

    /** Reduces an order's quantity. At 0 the order is removed and recycled, so the caller must not use it again. */
    void take(final RestingOrder order, final long quantity) {
        order.quantity -= quantity;
        if (order.isInWindow) {
            touch(order);
        }
        if (order.quantity > 0) {
            return;
        }
        final RestingOrder previous = order.previous;
        final boolean isLastOfLevel = order.next == null || order.next.price != order.price;
        if (isLastOfLevel && previous.price == order.price) {
            levels.replaceLastOrder(previous);
        }
        link(previous, order.next);
        if (order.isInWindow) {
            windowEnd = order == windowEnd ? previous : windowEnd;
            setInWindow(order, false);
            fitWindow();
        }
        if (!order.isTouched) {
            release(order);
        }
    }

    /** The number of orders whose visible quantity differs from the published one. */
    int changes() {
        int count = 0;
        for (int i = 0; i < touched.size(); i++) {
            count += touched.get(i).shown() == touched.get(i).published ? 0 : 1;
        }
        return count;
    }

    /** Marks the current window as published. */
    void flush() {
        for (int i = 0; i < touched.size(); i++) {
            final RestingOrder order = touched.get(i);
            order.isTouched = false;
            order.published = order.shown();
            if (order.quantity == 0) {
                release(order);
            }
        }
        touched.clear();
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
        touch(order);
    }

    private void touch(final RestingOrder order) {
        if (!order.isTouched) {
            order.isTouched = true;
            touched.add(order);
        }
    }

    private RestingOrder acquire() {
        final RestingOrder order = free;
        if (order == null) {
            return new RestingOrder();
        }
        free = order.next;
        freeCount--;
        return order;
    }

    private void release(final RestingOrder order) {
        if (freeCount < MAX_FREE) {
            // Clear the link, which would otherwise prevent a chain of discarded orders from being garbage collected.
            order.previous = null;
            order.next = free;
            free = order;
            freeCount++;
        }
    }

    private static void link(final RestingOrder first, final RestingOrder second) {
        first.next = second;
        if (second != null) {
            second.previous = first;
        }
    }
}
