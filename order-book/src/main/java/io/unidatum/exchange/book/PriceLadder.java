package io.unidatum.exchange.book;

/**
 * One side of a book: its levels by price, and each level's orders in the order of their arrival, linked to a ring with
 * their level.
 *
 * @param <T> the kind of order.
 */
final class PriceLadder<T extends BookOrder> {
    /** Rank of an empty side's best price. The highest price of all has it, too. */
    private static final long NONE = Long.MAX_VALUE;

    private final PriceTrie trie;
    /** Turns a price into its rank, of which the lowest is the best on either side, without a branch. */
    private final long turn;

    private PriceLevel levelPool;
    private PriceLevel best;
    /** The level that the best one displaced, until any other comes or goes: a new best price is often short-lived. */
    private PriceLevel displaced;

    private PriceLevel walk;
    private long bestRank = NONE;
    private long quantity;
    private long withdrawn;
    private int guardedOrders;

    PriceLadder(final BookSide side) {
        trie = new PriceTrie(side == BookSide.BUY);
        turn = side == BookSide.BUY ? -1 : 0;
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
        return leaf == null ? null : leaf.levels[trie.index(price)];
    }

    boolean isEmpty() {
        return best == null;
    }

    /** The order that trades first. The side is not empty. */
    T first() {
        return first(best);
    }

    /** Puts an order at the back of its level's queue. */
    void append(final T order) {
        final long rank = order.price ^ turn;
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

    /** Takes an order out, and its level with it if it was the last. */
    void remove(final T order) {
        final PriceLevel level = order.level;
        quantity -= order.leaves;
        if (order.guarded) {
            guardedOrders--;
        }
        if (level.unlink(order)) {
            if (level == best) {
                best = displaced == null ? worse(level) : displaced;
                bestRank = best == null ? NONE : best.price ^ turn;
            }
            release(level);
        }
    }

    /** Takes a quantity off a resting order where it stands, and off its visible part as far as it must. */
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

    /** Takes what was traded off the visible part of a resting order. */
    void fill(final T order, final long by) {
        order.fill(by);
        order.level.total -= by;
        quantity -= by;
    }

    /** Takes what was traded in an auction off the visible part, as far as that goes, and off the hidden one. */
    void fillAll(final T order, final long by) {
        final PriceLevel level = order.level;
        level.hidden -= order.leaves - order.visible();
        order.fillAll(by);
        level.hidden += order.leaves - order.visible();
        level.total -= by;
        quantity -= by;
    }

    /** Shows an iceberg's next part, at the back of its level's queue. */
    void refill(final T order) {
        final PriceLevel level = order.level;
        level.unlink(order);
        order.visible = Math.min(order.display, order.leaves);
        level.append(order);
    }

    /** Begins a walk at the best level; returns whether there is one. */
    boolean toBest() {
        walk = best;
        return walk != null;
    }

    /** Walks to the next worse level; returns whether there is one; if not, the walk stays. */
    boolean toWorse() {
        return walkTo(worse(walk));
    }

    /** Walks to the next better level; returns whether there is one; if not, the walk stays. */
    boolean toBetter() {
        return walkTo(found(trie.before(walk.leaf, walk.price)));
    }

    /** Of the level the walk is at. */
    long levelPrice() {
        return walk.price;
    }

    /** Open quantity, visible and hidden, of the level the walk is at. */
    long levelTotal() {
        return walk.total;
    }

    /** Number of orders of the level the walk is at. */
    int levelOrders() {
        return walk.orderCount;
    }

    /** First order of the level the walk is at. */
    T levelFirst() {
        return first(walk);
    }

    /** The order behind another of the same level; null if there is none. */
    @SuppressWarnings("unchecked")
    T behind(final T order) {
        return (T) order.behind();
    }

    /** Whether there is an order that may trade with one that goes as far as a price. */
    boolean reaches(final long worstPrice) {
        return bestRank <= (worstPrice ^ turn) && !isEmpty();
    }

    /** Whether orders at a price may trade with one that goes as far as another. */
    boolean reaches(final long levelPrice, final long worstPrice) {
        return (levelPrice ^ turn) <= (worstPrice ^ turn);
    }

    /** The side is not empty. */
    long bestPrice() {
        return bestRank ^ turn;
    }

    /** Open quantity of the whole side. It never exceeds 64 bits: the book refuses an order that would make it so. */
    long quantity() {
        return quantity;
    }

    /** Whether so much more can rest without the side's total exceeding 64 bits. */
    boolean hasRoomFor(final long more) {
        return quantity + more >= 0;
    }

    /** What the order that shrank last lost of its visible part. */
    long withdrawn() {
        return withdrawn;
    }

    boolean hasGuarded() {
        return guardedOrders != 0;
    }

    private boolean walkTo(final PriceLevel level) {
        if (level != null) {
            walk = level;
        }
        return level != null;
    }

    private PriceLevel found(final TrieLeaf leaf) {
        return leaf == null ? null : leaf.levels[trie.found()];
    }

    private PriceLevel getOrAdd(final long price) {
        final TrieLeaf leaf = trie.leaf(price);
        final PriceLevel level = leaf.levels[trie.index(price)];
        return level == null ? addLevel(leaf, price) : level;
    }

    private PriceLevel addLevel(final TrieLeaf leaf, final long price) {
        PriceLevel level = levelPool;
        if (level == null) {
            level = new PriceLevel(this);
        } else {
            levelPool = level.nextInPool;
        }
        level.price = price;
        level.leaf = leaf;
        displaced = null;
        leaf.levels[trie.index(price)] = level;
        trie.add(leaf, price);
        return level;
    }

    private void release(final PriceLevel level) {
        final TrieLeaf leaf = level.leaf;
        leaf.levels[trie.index(level.price)] = null;
        trie.remove(leaf, level.price);
        level.nextInPool = levelPool;
        levelPool = level;
        displaced = null;
    }

    @SuppressWarnings("unchecked")
    private T first(final PriceLevel level) {
        return (T) level.next;
    }
}
