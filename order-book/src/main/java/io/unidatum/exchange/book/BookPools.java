package io.unidatum.exchange.book;

import java.util.Arrays;

/**
 * Reusable price levels and index nodes. Books on one thread can share them, so that their memory follows the peak of
 * their total depth and not the sum of each book's peak. Not thread safe.
 */
public final class BookPools {
    /**
     * The number of trie nodes that always keep the dense layout, which is the fastest. That many nodes cover about a
     * million prices and take 5 to 10 MB.
     */
    private static final int DENSE_NODES = 1 << 14;

    private static final int INITIAL_LEVELS = 64;

    /** All levels by number, whether in use or free. */
    private PriceLevel[] numbered = new PriceLevel[INITIAL_LEVELS];

    private int nextNumber = IndexedOrders.NONE + 1;
    private int denseNodesLeft;
    private PriceLevel levels;
    private TrieLeaf leaves;
    private TrieBranch branches;

    /** Creates empty pools. */
    public BookPools() {
        this(DENSE_NODES);
    }

    BookPools(final int denseNodes) {
        denseNodesLeft = denseNodes;
    }

    /**
     * Prefetches a level, which may be free.
     *
     * @param number a value that {@link IndexedOrders#level(int)} has had for any order.
     * @return a value derived from the loads, so that the JIT compiler cannot eliminate them.
     */
    public long touch(final int number) {
        final PriceLevel level = numbered[number];
        return level == null ? 0 : level.number + level.last + level.total + (level.ladder == null ? 0 : 1);
    }

    PriceLevel acquireLevel() {
        final PriceLevel level = levels;
        if (level == null) {
            return newLevel();
        }
        levels = level.nextInPool;
        return level;
    }

    PriceLevel level(final int number) {
        return numbered[number];
    }

    TrieLeaf acquireLeaf() {
        final TrieLeaf leaf = leaves;
        if (leaf == null) {
            return new TrieLeaf(takeDenseNode());
        }
        leaves = leaf.nextInPool;
        return leaf;
    }

    TrieBranch acquireBranch() {
        final TrieBranch branch = branches;
        if (branch == null) {
            return new TrieBranch(takeDenseNode());
        }
        branches = branch.parent;
        branch.parent = null;
        return branch;
    }

    void release(final PriceLevel level) {
        level.nextInPool = levels;
        levels = level;
    }

    void release(final TrieLeaf leaf) {
        leaf.nextInPool = leaves;
        leaves = leaf;
    }

    void release(final TrieBranch branch) {
        branch.parent = branches;
        branches = branch;
    }

    private boolean takeDenseNode() {
        if (denseNodesLeft == 0) {
            return false;
        }
        denseNodesLeft--;
        return true;
    }

    private PriceLevel newLevel() {
        if (nextNumber == numbered.length) {
            numbered = Arrays.copyOf(numbered, 2 * nextNumber);
        }
        numbered[nextNumber] = new PriceLevel(nextNumber);
        return numbered[nextNumber++];
    }
}
