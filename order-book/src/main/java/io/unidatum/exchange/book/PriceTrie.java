package io.unidatum.exchange.book;

/**
 * An ordered set of positive prices: a radix tree of 64 children a node, whose bitmaps find the next price in a few
 * instructions. It is only as high as the largest price it has seen needs it to be (six bits a step), so its cost does
 * not depend on how many prices there are. Nodes are pooled.
 */
final class PriceTrie {
    static final int FAN_OUT = 64;
    private static final int BITS = 6;
    private static final int MASK = FAN_OUT - 1;

    /** Leaves found last, by the lowest bits of their prefixes: near the touch no search is needed. */
    private static final int RECENT = 512;

    private final TrieLeaf[] recent = new TrieLeaf[RECENT];
    /** Mirrors each node's children on the side whose highest price is first, so that both sides share their code. */
    private final int turn;

    private TrieBranch root = new TrieBranch();
    private int rootShift = BITS;
    private TrieBranch branchPool;
    private TrieLeaf leafPool;
    private int found;

    PriceTrie(final boolean descending) {
        turn = descending ? MASK : 0;
    }

    /** Where a leaf has a price. */
    int index(final long price) {
        return (int) price & MASK ^ turn;
    }

    /** The leaf of a price that is in the set; null if it is not. */
    TrieLeaf find(final long price) {
        if (isBeyondRoot(price)) {
            return null;
        }
        TrieNode node = root;
        for (int shift = rootShift; shift > 0; shift -= BITS) {
            node = ((TrieBranch) node).children[index(price >>> shift)];
            if (node == null) {
                return null;
            }
        }
        return (node.bitmap >>> index(price) & 1) == 0 ? null : (TrieLeaf) node;
    }

    /** Where {@link #leaf} looks first; a leaf that need not be the price's, or null. */
    TrieLeaf recent(final long price) {
        return recent[(int) (price >>> BITS) & RECENT - 1];
    }

    /** The leaf that a price belongs to, made if there is none: then the caller adds the price. */
    TrieLeaf leaf(final long price) {
        final long prefix = price >>> BITS;
        TrieLeaf leaf = recent[(int) prefix & RECENT - 1];
        if (leaf == null || leaf.prefix != prefix) {
            leaf = search(price);
            leaf.prefix = prefix;
            recent[(int) prefix & RECENT - 1] = leaf;
        }
        return leaf;
    }

    /** Adds a price. */
    void add(final TrieLeaf leaf, final long price) {
        leaf.bitmap |= 1L << index(price);
    }

    /** Takes out a price that is there. Its leaf may be used for others at any time. */
    void remove(final TrieLeaf leaf, final long price) {
        leaf.bitmap &= ~(1L << index(price));
        if (leaf.bitmap == 0) {
            release(leaf);
        }
    }

    /** The leaf of the next price, which is at {@link #found} there; null if there is none. */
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
            node = ((TrieBranch) node).children[Long.numberOfTrailingZeros(above)];
            above = node.bitmap;
        }
        found = Long.numberOfTrailingZeros(above);
        return (TrieLeaf) node;
    }

    /** The leaf of the previous price, which is at {@link #found} there; null if there is none. */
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
            node = ((TrieBranch) node).children[MASK - Long.numberOfLeadingZeros(below)];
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
            final TrieBranch child = (TrieBranch) branch.children[index];
            branch = child == null ? addBranch(branch, index) : child;
        }
        final int index = index(price >>> BITS);
        final TrieLeaf child = (TrieLeaf) branch.children[index];
        return child == null ? addLeaf(branch, index) : child;
    }

    private boolean isBeyondRoot(final long price) {
        final int shift = rootShift + BITS;
        return shift < Long.SIZE && price >>> shift != 0;
    }

    private void growRoot() {
        if (root.bitmap != 0) {
            final TrieBranch old = root;
            root = acquireBranch();
            root.put(index(0), old);
        }
        rootShift += BITS;
    }

    private TrieBranch addBranch(final TrieBranch parent, final int index) {
        final TrieBranch branch = acquireBranch();
        parent.put(index, branch);
        return branch;
    }

    private TrieBranch acquireBranch() {
        final TrieBranch branch = branchPool;
        if (branch == null) {
            return new TrieBranch();
        }
        branchPool = branch.parent;
        branch.parent = null;
        return branch;
    }

    private TrieLeaf addLeaf(final TrieBranch parent, final int index) {
        TrieLeaf leaf = leafPool;
        if (leaf == null) {
            leaf = new TrieLeaf();
        } else {
            leafPool = leaf.nextInPool;
        }
        parent.put(index, leaf);
        return leaf;
    }

    private void release(final TrieLeaf leaf) {
        TrieBranch branch = leaf.parent;
        branch.remove(leaf.indexInParent);
        leaf.prefix = TrieLeaf.NOWHERE;
        leaf.nextInPool = leafPool;
        leafPool = leaf;
        while (branch.bitmap == 0 && branch != root) {
            final TrieBranch parent = branch.parent;
            parent.remove(branch.indexInParent);
            branch.parent = branchPool;
            branchPool = branch;
            branch = parent;
        }
    }
}
