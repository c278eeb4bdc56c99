package io.unidatum.exchange.audit.reconciliation;

/**
 * The bounds of a slice.
 *
 * @param keys the number of balances or wallets that are in memory together.
 * @param rows the number of rows of history that one statement reads.
 */
record SliceSize(int keys, int rows) {
    static final SliceSize DEFAULT = new SliceSize(5_000, 100_000);
}
