package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.sbe.common.TimeInForce;

/** The kinds of order that {@link Traders} send. Each is a limit order for 0.1 at 100 USD, and the sides alternate. */
public enum OrderKind {
    /** Every second order trades, and moves DEC. */
    CROSSING(1, "DEC/USD", TimeInForce.GTC),

    /** Every order is accepted and cancelled, because no other load leaves an order in this market. */
    UNMATCHED(2, "BTC/USD", TimeInForce.IOC);

    private final int instrumentId;
    private final String symbol;
    private final TimeInForce timeInForce;

    OrderKind(final int instrumentId, final String symbol, final TimeInForce timeInForce) {
        this.instrumentId = instrumentId;
        this.symbol = symbol;
        this.timeInForce = timeInForce;
    }

    int instrumentId() {
        return instrumentId;
    }

    String symbol() {
        return symbol;
    }

    TimeInForce timeInForce() {
        return timeInForce;
    }
}
