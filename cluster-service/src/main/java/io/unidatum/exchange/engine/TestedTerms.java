package io.unidatum.exchange.engine;

/** The terms with which a tested order would be accepted, in the protocol's units. */
final class TestedTerms {
    long price;
    long quantity;
    long stopPrice;
    long hold;
    long exitHold;

    /** Takes over an order that has passed every check, and what its exits would hold. */
    void set(final EngineOrder order, final long holdOfExits) {
        price = order.protocolPrice();
        quantity = order.quantity();
        stopPrice = order.instrument.price(order.stopTicks);
        hold = order.hold;
        exitHold = holdOfExits;
    }
}
