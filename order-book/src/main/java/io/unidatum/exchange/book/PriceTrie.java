package io.unidatum.exchange.book;

/**
 * An ordered set of positive prices, implemented as a 64-way radix tree. Each node has a bitmap of its children, so
 * finding the next price takes a few instructions. The height depends only on the largest price seen (one tree level
 * per six bits), not on the number of prices. Nodes are pooled.
 */
final class PriceTrie {
    static final int FAN_OUT = 64;
    private static final int BITS = 6;
    private static final int MASK = FAN_OUT - 1;

    /** Size of the direct-mapped leaf cache, which avoids a tree search for recently used price ranges. */
    private static final int LEAF_CACHE_SIZE = 512;

    private final TrieLeaf[] recent = new TrieLeaf[LEAF_CACHE_SIZE];
    /** XOR mask that reverses the child order for descending prices, so that bids and asks share the same code. */
    private final int mirrorMask;

    private final BookPools pools;
    private TrieBranch root = new TrieBranch(true);
    private int rootShift = BITS;
    private int found;

    PriceTrie(final boolean descending, final BookPools pools) {
        this.pools = pools;
        mirrorMask = descending ? MASK : 0;
    }

    /** Returns a price's slot within its leaf. */
    int index(final long price) {
        return (int) price & MASK ^ mirrorMask;
    }

    /** The leaf of a price that is in the set; null if it is not. */
    TrieLeaf find(final long price) {
        if (isBeyondRoot(price)) {
            return null;
        }
        TrieNode node = root;
        for (int shift = rootShift; shift > 0; shift -= BITS) {
            node = ((TrieBranch) node).child(index(price >>> shift));
            if (node == null) {
                return null;
            }
        }
        return (node.bitmap >>> index(price) & 1) == 0 ? null : (TrieLeaf) node;
    }

    /** Returns the cache entry that {@link #leaf} checks first. It may be null or cover a different price range. */
    TrieLeaf recent(final long price) {
        return recent[(int) (price >>> BITS) & LEAF_CACHE_SIZE - 1];
    }

    /** Returns the leaf for a price, creating it if necessary. The caller must add the price to a new leaf. */
    TrieLeaf leaf(final long price) {
        final long prefix = price >>> BITS;
        TrieLeaf leaf = recent[(int) prefix & LEAF_CACHE_SIZE - 1];
        if (leaf == null || leaf.prefix != prefix) {
            leaf = search(price);
            leaf.prefix = prefix;
            recent[(int) prefix & LEAF_CACHE_SIZE - 1] = leaf;
        }
        return leaf;
    }

    /** Removes a price that is in the set. The leaf may be recycled, so the caller must not use it afterwards. */
    void remove(final TrieLeaf leaf, final long price) {
        leaf.remove(index(price));
        if (leaf.bitmap == 0) {
            release(leaf);
        }
    }

    /** Returns the leaf of the next price, or null if there is none. {@link #found} then gives the slot. */
    TrieLeaf after(final TrieLeaf leaf, final long price) {
        TrieNode node = leaf;
        long above = node.above(index(price));
        int height = 0;
        while (above == 0) {
            if (node.parent == null) {
                return null;
            }
            above = node.parent.above(node.indexInParent);
            node = node.parent;
            height++;
        }
        for (; height > 0; height--) {
            node = ((TrieBranch) node).child(Long.numberOfTrailingZeros(above));
            above = node.bitmap;
        }
        found = Long.numberOfTrailingZeros(above);
        return (TrieLeaf) node;
    }

    /** Returns the leaf of the previous price, or null if there is none. {@link #found} then gives the slot. */
    TrieLeaf before(final TrieLeaf leaf, final long price) {
        TrieNode node = leaf;
        long below = node.below(index(price));
        int height = 0;
        while (below == 0) {
            if (node.parent == null) {
                return null;
            }
            below = node.parent.below(node.indexInParent);
            node = node.parent;
            height++;
        }
        for (; height > 0; height--) {
            node = ((TrieBranch) node).child(MASK - Long.numberOfLeadingZeros(below));
            below = node.bitmap;
        }
        found = MASK - Long.numberOfLeadingZeros(below);
        return (TrieLeaf) node;
    }

    int found() {
        return found;
    }

    private TrieLeaf search(final long price) {
        while (isBeyondRoot(price)) {
            growRoot();
        }
        TrieBranch branch = root;
        int shift = rootShift;
        for (; shift > BITS; shift -= BITS) {
            final int index = index(price >>> shift);
            final TrieBranch child = (TrieBranch) branch.child(index);
            branch = child == null ? addBranch(branch, index) : child;
        }
        final int index = index(price >>> BITS);
        final TrieLeaf child = (TrieLeaf) branch.child(index);
        return child == null ? addLeaf(branch, index) : child;
    }

    private boolean isBeyondRoot(final long price) {
        final int shift = rootShift + BITS;
        return shift < Long.SIZE && price >>> shift != 0;
    }

    private void growRoot() {
        if (root.bitmap != 0) {
            final TrieBranch old = root;
            root = pools.acquireBranch();
            root.put(index(0), old);
        }
        rootShift += BITS;
    }

    private TrieBranch addBranch(final TrieBranch parent, final int index) {
        final TrieBranch branch = pools.acquireBranch();
        parent.put(index, branch);
        return branch;
    }

    private TrieLeaf addLeaf(final TrieBranch parent, final int index) {
        final TrieLeaf leaf = pools.acquireLeaf();
        parent.put(index, leaf);
        return leaf;
    }

    private void release(final TrieLeaf leaf) {
        TrieBranch branch = leaf.parent;
        branch.remove(leaf.indexInParent);
        // Another trie may reuse the leaf for the same prices, so it must not stay in this cache.
        recent[(int) leaf.prefix & LEAF_CACHE_SIZE - 1] = null;
        pools.release(leaf);
        while (branch.bitmap == 0 && branch != root) {
            final TrieBranch parent = branch.parent;
            parent.remove(branch.indexInParent);
            pools.release(branch);
            branch = parent;
        }
    }
}
