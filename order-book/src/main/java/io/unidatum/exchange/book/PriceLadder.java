package io.unidatum.exchange.book;

/**
 * One side of a book: its levels ordered by price, each with a FIFO queue of orders in a circular list.
 *
 * @param <T> the order type.
 */
final class PriceLadder<T extends BookOrder> {
    /** The best rank of an empty side. An ask at {@code Long.MAX_VALUE} has the same rank. */
    private static final long NONE = Long.MAX_VALUE;

    private final BookPools pools;
    private final PriceTrie trie;
    /** XOR mask that converts a price to its rank without a branch. The lowest rank is best on both sides. */
    private final long rankMask;

    private PriceLevel best;
    /** The previous best level, cached until a level is added or removed. A new best price is often short-lived. */
    private PriceLevel displaced;

    private PriceLevel cursor;
    private long bestRank = NONE;
    private long quantity;
    private long withdrawn;
    private int guardedOrders;

    PriceLadder(final BookSide side, final BookPools pools) {
        this.pools = pools;
        trie = new PriceTrie(side == BookSide.BUY, pools);
        rankMask = side == BookSide.BUY ? -1 : 0;
    }

    PriceLevel best() {
        return best;
    }

    PriceTrie trie() {
        return trie;
    }

    PriceLevel worse(final PriceLevel level) {
        return found(trie.after(level.leaf, level.price));
    }

    PriceLevel level(final long price) {
        final TrieLeaf leaf = trie.find(price);
        return leaf == null ? null : leaf.level(trie.index(price));
    }

    boolean isEmpty() {
        return best == null;
    }

    /** Returns the order with the highest priority. The side must not be empty. */
    T first() {
        return first(best);
    }

    /** Puts an order at the back of its level's queue. */
    void append(final T order) {
        final long rank = order.price ^ rankMask;
        PriceLevel level = best;
        if (rank != bestRank || level == null) {
            level = getOrAdd(order.price);
            if (rank < bestRank || best == null) {
                displaced = best;
                best = level;
                bestRank = rank;
            }
        }
        level.append(order);
        quantity += order.leaves;
        if (order.guarded) {
            guardedOrders++;
        }
    }

    /** Removes an order, and its level if that becomes empty. */
    void remove(final T order) {
        final PriceLevel level = order.level;
        quantity -= order.leaves;
        if (order.guarded) {
            guardedOrders--;
        }
        if (level.unlink(order)) {
            if (level == best) {
                best = displaced == null ? worse(level) : displaced;
                bestRank = best == null ? NONE : best.price ^ rankMask;
            }
            release(level);
        }
    }

    /** Reduces a resting order in place, taking from the hidden part first. */
    void shrink(final T order, final long by) {
        final PriceLevel level = order.level;
        final long visible = order.visible();
        level.hidden -= order.leaves - visible;
        order.shrink(by);
        withdrawn = visible - order.visible();
        level.hidden += order.leaves - order.visible();
        level.total -= by;
        quantity -= by;
    }

    /** Deducts a fill from the visible part of a resting order. */
    void fill(final T order, final long by) {
        order.fill(by);
        order.level.total -= by;
        quantity -= by;
    }

    /** Deducts an auction fill from the visible quantity first, then from the hidden quantity. */
    void fillAll(final T order, final long by) {
        final PriceLevel level = order.level;
        level.hidden -= order.leaves - order.visible();
        order.fillAll(by);
        level.hidden += order.leaves - order.visible();
        level.total -= by;
        quantity -= by;
    }

    /** Refills an iceberg and moves it to the back of its level's queue. */
    void refill(final T order) {
        final PriceLevel level = order.level;
        level.unlink(order);
        order.visible = Math.min(order.display, order.leaves);
        level.append(order);
    }

    /** Moves the cursor to the best level. Returns false if the side is empty. */
    boolean toBest() {
        cursor = best;
        return cursor != null;
    }

    /** Moves the cursor to the next worse level. Returns false, without moving, if there is none. */
    boolean toWorse() {
        return moveTo(worse(cursor));
    }

    /** Moves the cursor to the next better level. Returns false, without moving, if there is none. */
    boolean toBetter() {
        return moveTo(found(trie.before(cursor.leaf, cursor.price)));
    }

    /** Price of the level at the cursor. */
    long levelPrice() {
        return cursor.price;
    }

    /** Open quantity, visible and hidden, of the level at the cursor. */
    long levelTotal() {
        return cursor.total;
    }

    /** Number of orders of the level at the cursor. */
    int levelOrders() {
        return cursor.orderCount;
    }

    /** First order of the level at the cursor. */
    T levelFirst() {
        return first(cursor);
    }

    /** Returns the next order at the same level, or null if there is none. */
    @SuppressWarnings("unchecked")
    T behind(final T order) {
        return (T) order.behind();
    }

    /** Whether the best level is within a taker's price limit. */
    boolean reaches(final long worstPrice) {
        return bestRank <= (worstPrice ^ rankMask) && !isEmpty();
    }

    /** Whether a level's price is within a taker's price limit. */
    boolean reaches(final long levelPrice, final long worstPrice) {
        return (levelPrice ^ rankMask) <= (worstPrice ^ rankMask);
    }

    /** Returns the best price. The side must not be empty. */
    long bestPrice() {
        return bestRank ^ rankMask;
    }

    /** Total open quantity of the side. Callers prevent overflow by checking {@link #hasRoomFor}. */
    long quantity() {
        return quantity;
    }

    /** Whether a quantity can be added without overflowing the side's total. */
    boolean hasRoomFor(final long more) {
        return quantity + more >= 0;
    }

    /** The visible quantity removed by the latest {@link #shrink}. */
    long withdrawn() {
        return withdrawn;
    }

    boolean hasGuarded() {
        return guardedOrders != 0;
    }

    private boolean moveTo(final PriceLevel level) {
        if (level != null) {
            cursor = level;
        }
        return level != null;
    }

    private PriceLevel found(final TrieLeaf leaf) {
        return leaf == null ? null : leaf.level(trie.found());
    }

    private PriceLevel getOrAdd(final long price) {
        final TrieLeaf leaf = trie.leaf(price);
        final PriceLevel level = leaf.level(trie.index(price));
        return level == null ? addLevel(leaf, price) : level;
    }

    private PriceLevel addLevel(final TrieLeaf leaf, final long price) {
        final PriceLevel level = pools.acquireLevel();
        level.ladder = this;
        level.price = price;
        level.leaf = leaf;
        displaced = null;
        leaf.add(trie.index(price), level);
        return level;
    }

    private void release(final PriceLevel level) {
        trie.remove(level.leaf, level.price);
        pools.release(level);
        displaced = null;
    }

    @SuppressWarnings("unchecked")
    private T first(final PriceLevel level) {
        return (T) level.next;
    }
}
