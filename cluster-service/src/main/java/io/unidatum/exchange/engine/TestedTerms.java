package io.unidatum.exchange.engine;

/** The terms with which a tested order would be accepted, in the protocol's units. */
final class TestedTerms {
    long price;
    long quantity;
    long stopPrice;
    long hold;
    long exitHold;

    /** Copies the terms of a validated order and the hold that its exits would need. */
    void set(final EngineOrder order, final long holdOfExits) {
        price = order.protocolPrice();
        quantity = order.quantity();
        stopPrice = order.instrument.price(order.stopTicks);
        hold = order.hold;
        exitHold = holdOfExits;
    }
}
