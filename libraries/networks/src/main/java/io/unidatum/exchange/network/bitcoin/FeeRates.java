package io.unidatum.exchange.network.bitcoin;

/**
 * The fee rates reported by the nodes, in sat/vB.
 *
 * @param estimate the estimated rate for confirmation within a few blocks; 0 if no node has an estimate.
 * @param poolMinimum the rate below which a node's mempool rejects transactions; 0 if no node reports it.
 */
public record FeeRates(long estimate, long poolMinimum) {
    /** The initial rate when no node has an estimate. A rejected or stuck payment is replaced at a higher rate. */
    private static final long OPENING_RATE = 5;

    /**
     * Returns the rate to offer: at least 25% above the minimum, since a full mempool evicts its cheapest transactions.
     */
    public long offer() {
        return Math.max(estimate > 0 ? estimate : OPENING_RATE, poolMinimum + poolMinimum / 4);
    }
}
