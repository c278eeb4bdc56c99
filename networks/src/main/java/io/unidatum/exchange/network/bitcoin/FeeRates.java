package io.unidatum.exchange.network.bitcoin;

/**
 * What the nodes report about fees, in sat/vB.
 *
 * @param estimate for confirmation within a few blocks; 0 if no node has one.
 * @param poolMinimum below which a node's pool rejects transactions; 0 if no node reports it.
 */
public record FeeRates(long estimate, long poolMinimum) {
    /** The first offer when nothing is known. A payment that is rejected or stuck is replaced with a higher one. */
    private static final long OPENING_RATE = 5;

    /** The rate to offer. It is a quarter above the minimum, since a full pool evicts its cheapest transactions. */
    public long offer() {
        return Math.max(estimate > 0 ? estimate : OPENING_RATE, poolMinimum + poolMinimum / 4);
    }
}
