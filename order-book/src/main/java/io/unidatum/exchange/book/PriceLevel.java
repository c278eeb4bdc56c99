package io.unidatum.exchange.book;

/** The orders on one side at one price, in arrival order. Only the owning book modifies a level. */
public final class PriceLevel extends QueueNode implements BookLevel {
    PriceLadder<?> ladder;
    TrieLeaf leaf;
    PriceLevel nextInPool;
    long price;
    /** Open quantity, including the hidden part. */
    long total;

    long hidden;
    int orderCount;

    PriceLevel() {
        previous = this;
        next = this;
    }

    @Override
    public long price() {
        return price;
    }

    @Override
    public long quantity() {
        return total - hidden;
    }

    @Override
    public long hidden() {
        return hidden;
    }

    @Override
    public int orderCount() {
        return orderCount;
    }

    /** The order that trades first, never null while the level is in a book. */
    public BookOrder first() {
        return (BookOrder) next;
    }

    /**
     * Prefetches the last order in the queue, which an append will modify. See {@link BookOrder#touch}.
     *
     * @return a value derived from the loads, so that the JIT compiler cannot eliminate them.
     */
    public long touch() {
        return previous.next == this ? total : 0;
    }

    void append(final BookOrder order) {
        final QueueNode last = previous;
        order.level = this;
        order.previous = last;
        order.next = this;
        last.next = order;
        previous = order;
        total += order.leaves;
        orderCount++;
        if (order.display != 0) {
            order.visible = Math.min(order.visible, order.leaves);
            hidden += order.leaves - order.visible;
        }
    }

    /** Unlinks an order. Returns true if the level is now empty, that is, if both neighbours were the sentinel. */
    boolean unlink(final BookOrder order) {
        final QueueNode before = order.previous;
        final QueueNode after = order.next;
        before.next = after;
        after.previous = before;
        order.level = null;
        total -= order.leaves;
        orderCount--;
        if (order.display != 0) {
            hidden -= order.leaves - order.visible;
        }
        return before == after;
    }
}
