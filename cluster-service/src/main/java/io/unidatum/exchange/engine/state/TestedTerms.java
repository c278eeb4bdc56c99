package io.unidatum.exchange.engine.state;

/** The terms with which a tested order would be accepted, in the protocol's units. */
public final class TestedTerms {
    public long price;
    public long quantity;
    public long stopPrice;
    public long hold;
    public long exitHold;

    /** Copies the terms of a validated order and the hold that its exits would need. */
    public void set(final EngineOrder order, final long holdOfExits) {
        price = order.protocolPrice();
        quantity = order.quantity();
        stopPrice = order.instrument.price(order.stopTicks);
        hold = order.hold;
        exitHold = holdOfExits;
    }
}
