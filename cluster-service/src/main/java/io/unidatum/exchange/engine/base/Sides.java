package io.unidatum.exchange.engine.base;

/** Chooses a value by an order's side without a branch. Sides are random, so a branch would often be mispredicted. */
public final class Sides {
    private Sides() {}

    /** The ordinal is that of the order book's sides: 0 for a buy and 1 for a sell. */
    public static long choose(final int sideOrdinal, final long ifBuying, final long ifSelling) {
        return ifBuying ^ (ifBuying ^ ifSelling) & -sideOrdinal;
    }
}
