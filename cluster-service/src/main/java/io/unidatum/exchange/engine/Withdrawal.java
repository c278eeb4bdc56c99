package io.unidatum.exchange.engine;

/**
 * An open withdrawal. Its amount and fee are held until it completes or fails.
 *
 * @param time the cluster time of the request, in ns.
 */
record Withdrawal(long id, Account account, Asset asset, long amount, long fee, long time, FixedText address) {
    /** The held total. It was covered by a balance, so it fits in 63 bits. */
    long hold() {
        return amount + fee;
    }
}
