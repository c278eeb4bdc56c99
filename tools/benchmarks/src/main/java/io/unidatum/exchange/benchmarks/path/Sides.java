package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.sbe.common.Side;

/**
 * Chooses the side of each order so that accepted buys and sells balance. At one price, every second order then trades
 * and the book stays shallow, whichever orders the exchange refuses. Thread safe.
 */
final class Sides {
    private long excessBuys;

    synchronized Side next(final int orders) {
        final Side side = excessBuys < 0 ? Side.BUY : Side.SELL;
        excessBuys += side == Side.BUY ? orders : -orders;
        return side;
    }

    /** Takes back one order that was not accepted. */
    synchronized void undo(final Side side) {
        excessBuys -= side == Side.BUY ? 1 : -1;
    }
}
