package io.unidatum.exchange.engine.state.requests;

import io.unidatum.exchange.engine.state.trading.OrderRecords;

/** The terms with which a tested order would be accepted, in the protocol's units. */
public final class TestedTerms {
    private long price;
    private long quantity;
    private long stopPrice;
    private long hold;
    private long exitHold;

    public long price() {
        return price;
    }

    public long quantity() {
        return quantity;
    }

    public long stopPrice() {
        return stopPrice;
    }

    public long hold() {
        return hold;
    }

    public long exitHold() {
        return exitHold;
    }

    /** Copies the terms of a validated order and the hold that its exits would need. */
    public void set(final OrderRecords orders, final int order, final long holdOfExits) {
        price = orders.protocolPrice(order);
        quantity = orders.quantity(order);
        stopPrice = orders.instrument(order).price(orders.terms.stopTicks(order));
        hold = orders.hold(order);
        exitHold = holdOfExits;
    }
}
