package io.unidatum.exchange.book;

/** A leaf of {@link PriceTrie}, covering 64 consecutive prices. A price is present if and only if its bit is set. */
final class TrieLeaf extends TrieNode {
    TrieLeaf nextInPool;
    /** The high bits that this leaf's prices share: {@code price >>> 6}. */
    long prefix;

    TrieLeaf(final boolean staysDense) {
        super(staysDense);
    }

    PriceLevel level(final int index) {
        return (PriceLevel) get(index);
    }
}
