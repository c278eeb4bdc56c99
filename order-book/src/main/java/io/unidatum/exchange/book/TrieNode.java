package io.unidatum.exchange.book;

/** A node of {@link PriceTrie}: a bitmap of which of its children hold orders, and its place in its parent. */
abstract class TrieNode {
    long bitmap;
    TrieBranch parent;
    int indexInParent;

    /** Returns the bitmap of occupied slots after the given index. */
    final long above(final int index) {
        // Two shifts: a shift by 64 would be a shift by 0.
        return bitmap & ((-1L << index) << 1);
    }

    /** Returns the bitmap of occupied slots before the given index. */
    final long below(final int index) {
        return bitmap & ((1L << index) - 1);
    }
}
