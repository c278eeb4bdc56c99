package io.unidatum.exchange.client.market;

import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayList;
import java.util.List;

/**
 * One side of an aggregated book. The levels are sorted with the best one last, since most change happens near the best
 * price, and are split into pages, so that a change moves at most one page of them however deep the book is. Access by
 * depth walks the pages from the best one, and is meant for the top of the book. Not thread safe.
 */
public final class PriceLevels {
    /**
     * Neighbouring pages are merged when their combined number of levels falls to this size. It is below a page's
     * capacity, so that the merged page does not have to be split again immediately.
     */
    private static final int MERGE_SIZE = LevelPage.CAPACITY * 3 / 4;

    /** No page is full, and none is empty unless it is the only one. */
    private final List<LevelPage> pages = new ArrayList<>();

    private final int sign;
    private int size;

    // The position found by the last seek.
    private LevelPage page;
    private int pageIndex;
    private int index;

    PriceLevels(final Side side) {
        sign = side == Side.BUY ? 1 : -1;
        pages.add(new LevelPage());
    }

    public int size() {
        return size;
    }

    int pageCount() {
        return pages.size();
    }

    /** Price of the level at {@code depth}, where 0 is the best level. */
    public long price(final int depth) {
        seekDepth(depth);
        return sign * page.keys[index];
    }

    /** Displayed quantity of the level at {@code depth}, where 0 is the best level. */
    public long quantity(final int depth) {
        seekDepth(depth);
        return page.quantities[index];
    }

    /** Number of orders in the level at {@code depth}, where 0 is the best level. */
    public int orderCount(final int depth) {
        seekDepth(depth);
        return page.orderCounts[index];
    }

    /** Displayed quantity at a price; 0 if there is no such level. */
    public long quantityAt(final long price) {
        return seekPrice(price) ? page.quantities[index] : 0;
    }

    /** Number of orders at a price; 0 if there is no such level. */
    public int orderCountAt(final long price) {
        return seekPrice(price) ? page.orderCounts[index] : 0;
    }

    /**
     * Records an order as the last one at its price level, which must exist.
     *
     * @return the order's predecessor in price-time priority, or null if it has none.
     */
    RestingOrder replaceLastOrder(final RestingOrder order) {
        seekPrice(order.price);
        final RestingOrder previous = page.lastOrders[index];
        page.lastOrders[index] = order;
        if (previous != null) {
            return previous;
        }
        if (index + 1 < page.size) {
            return page.lastOrders[index + 1];
        }
        return pageIndex + 1 < pages.size() ? pages.get(pageIndex + 1).lastOrders[0] : null;
    }

    /**
     * Updates a level, creating it for its first order and removing it after its last.
     *
     * @throws IllegalStateException if the resulting quantity and order count are negative or inconsistent.
     */
    void change(final long price, final long quantityChange, final int orderChange) {
        final boolean exists = seekPrice(price);
        final long quantity = (exists ? page.quantities[index] : 0) + quantityChange;
        final int orderCount = (exists ? page.orderCounts[index] : 0) + orderChange;
        if (quantity < 0 || orderCount < 0 || (quantity == 0) != (orderCount == 0)) {
            throw new IllegalStateException("the journal's events do not fit the book: level " + price + " would have "
                    + orderCount + " orders with a quantity of " + quantity);
        }
        if (orderCount == 0) {
            if (exists) {
                removeLevel();
            }
            return;
        }
        if (!exists) {
            page.insert(index, sign * price);
            size++;
        }
        page.quantities[index] = quantity;
        page.orderCounts[index] = orderCount;
        if (page.size == LevelPage.CAPACITY) {
            final LevelPage better = new LevelPage();
            page.moveTail(LevelPage.CAPACITY / 2, better);
            pages.add(pageIndex + 1, better);
        }
    }

    private void removeLevel() {
        page.remove(index);
        size--;
        if (page.size == 0 && pages.size() > 1) {
            pages.remove(pageIndex);
        } else {
            mergeWithNextIfSparse(pageIndex);
            mergeWithNextIfSparse(pageIndex - 1);
        }
    }

    private void mergeWithNextIfSparse(final int first) {
        if (first >= 0 && first + 1 < pages.size() && pages.get(first).size + pages.get(first + 1).size <= MERGE_SIZE) {
            pages.remove(first + 1).moveTail(0, pages.get(first));
        }
    }

    /** Moves to a price's level and returns true, or moves to its insertion point and returns false. */
    private boolean seekPrice(final long price) {
        final long key = sign * price;
        int low = 0;
        int high = pages.size() - 1;
        while (low < high) {
            final int middle = (low + high + 1) >>> 1;
            if (pages.get(middle).keys[0] <= key) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        pageIndex = low;
        page = pages.get(low);
        final int found = page.find(key);
        index = found < 0 ? -found - 1 : found;
        return found >= 0;
    }

    private void seekDepth(final int depth) {
        pageIndex = pages.size();
        index = -1 - depth;
        while (index < 0) {
            page = pages.get(--pageIndex);
            index += page.size;
        }
    }
}
