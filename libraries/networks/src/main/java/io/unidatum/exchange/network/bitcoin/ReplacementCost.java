package io.unidatum.exchange.network.bitcoin;

/**
 * The price at which a node's mempool lets a transaction replace another (BIP 125).
 *
 * @param displacedFees the fees of the replaced transaction and of all its descendants, in satoshis.
 * @param increment the rate in sat/vB that the replacement must pay on top, for its own size.
 */
public record ReplacementCost(long displacedFees, long increment) {
    /** The cost if no mempool has an earlier version. */
    public static final ReplacementCost NONE = new ReplacementCost(0, 0);

    /** Returns the lowest fee of a replacement with this size in vB. */
    public long fee(final long size) {
        return displacedFees + increment * size;
    }

    /** Returns the lowest rate in sat/vB of a replacement with this size in vB. */
    public long rate(final long size) {
        return (fee(size) + size - 1) / size;
    }
}
