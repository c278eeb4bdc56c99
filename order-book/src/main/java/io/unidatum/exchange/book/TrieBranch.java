package io.unidatum.exchange.book;

/** An inner node of {@link PriceTrie}. A child is present if and only if its bit is set. */
final class TrieBranch extends TrieNode {
    TrieBranch(final boolean staysDense) {
        super(staysDense);
    }

    TrieNode child(final int index) {
        return (TrieNode) get(index);
    }

    void put(final int index, final TrieNode child) {
        add(index, child);
        child.parent = this;
        child.indexInParent = index;
    }
}
