package io.unidatum.exchange.book;

/**
 * The price of a call auction: the price that maximises the traded volume. Ties go to the smallest absolute surplus,
 * then to the price nearest a reference, then to the lowest. Not thread safe.
 */
public final class AuctionPrice {
    private long price;
    private long volume;
    private long surplus;

    /** Resets the search. */
    public void clear() {
        price = 0;
        volume = 0;
        surplus = 0;
    }

    /**
     * Keeps a candidate price if it is the best so far. Candidates must be offered in ascending order.
     *
     * @param candidate the price to evaluate.
     * @param demand the total bid quantity at or above that price.
     * @param supply the total ask quantity at or below that price.
     * @param reference the tie-breaking price, usually the last trade price; 0 if there is none.
     */
    public void consider(final long candidate, final long demand, final long supply, final long reference) {
        final long candidateVolume = Math.min(demand, supply);
        final long candidateSurplus = demand - supply;
        if (isBetter(candidate, candidateVolume, Math.abs(candidateSurplus), reference)) {
            price = candidate;
            volume = candidateVolume;
            surplus = candidateSurplus;
        }
    }

    /** Price of the auction; 0 if nothing crosses. */
    public long price() {
        return price;
    }

    /** Quantity that is traded at the price; 0 if nothing crosses. */
    public long volume() {
        return volume;
    }

    /** Unmatched quantity at the auction price: positive for excess bids, negative for excess asks. */
    public long surplus() {
        return surplus;
    }

    private boolean isBetter(
            final long candidate, final long candidateVolume, final long absoluteSurplus, final long reference) {
        if (candidateVolume != volume) {
            return candidateVolume > volume;
        }
        if (absoluteSurplus != Math.abs(surplus)) {
            return absoluteSurplus < Math.abs(surplus);
        }
        return reference != 0 && Math.abs(candidate - reference) < Math.abs(price - reference);
    }
}
