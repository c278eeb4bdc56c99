package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.order.RejectReason;

/** The rules that new and amended orders share. */
public final class OrderRules {
    private OrderRules() {}

    public static RejectReason checkQuantity(final Instrument instrument, final long quantity) {
        if (quantity <= 0) {
            return RejectReason.INVALID_QUANTITY;
        }
        if (!instrument.lot().divides(quantity)) {
            return RejectReason.QUANTITY_NOT_ON_LOT;
        }
        return quantity > instrument.maxOrderQuantity() ? RejectReason.QUANTITY_TOO_LARGE : RejectReason.NONE;
    }

    public static RejectReason checkPrice(final Instrument instrument, final long price) {
        if (price <= 0) {
            return RejectReason.INVALID_PRICE;
        }
        return instrument.tick().divides(price) ? RejectReason.NONE : RejectReason.PRICE_NOT_ON_TICK;
    }

    /** Whether the instrument's status allows triggered orders to execute. */
    public static boolean acceptsTriggeredOrders(final Instrument instrument) {
        return OrderTypes.acceptsTriggeredOrders(instrument.status());
    }
}
