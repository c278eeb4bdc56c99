package io.unidatum.exchange.book;

/** A leaf of {@link PriceTrie}, covering 64 consecutive prices. A price is present if and only if its bit is set. */
final class TrieLeaf extends TrieNode {
    static final long NO_PREFIX = -1;

    final PriceLevel[] levels = new PriceLevel[PriceTrie.FAN_OUT];
    TrieLeaf nextInPool;
    /** The high bits that this leaf's prices share: {@code price >>> 6}. */
    long prefix = NO_PREFIX;
}
