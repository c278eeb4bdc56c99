package io.unidatum.exchange.drills.mishap;

/** An asset of the exchange that is on one chain only. A token has 6 decimals there. */
record MishapAsset(int id, String name, boolean isToken) {
    /** One whole unit. All amounts in this package are in units of 10<sup>-8</sup>, as in the ledger. */
    static final long ONE = 100_000_000;
}
