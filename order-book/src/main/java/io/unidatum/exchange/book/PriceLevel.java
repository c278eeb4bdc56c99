package io.unidatum.exchange.book;

/** The orders on one side at one price, in arrival order. Only the owning book modifies a level. */
public final class PriceLevel extends QueueNode implements BookLevel {
    PriceLadder ladder;
    TrieLeaf leaf;
    PriceLevel nextInPool;
    long price;
    /** Open quantity, including the hidden part. */
    long total;

    long hidden;
    int orderCount;
    int first;
    int last;

    PriceLevel(final int number) {
        this.number = number;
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

    /** The index of the order that trades first, in a level of an {@link IndexedBook}. */
    public int firstIndex() {
        return first;
    }

    /** The order that trades first, in a level of a {@link MatchingBook}. Never null while the level is in the book. */
    public BookOrder first() {
        return ((ObjectOrders<?>) ladder.orders()).get(first);
    }
}
