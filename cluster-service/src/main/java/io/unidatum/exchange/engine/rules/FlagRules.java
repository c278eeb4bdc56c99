package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.MakerProtection;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Checks the conditions that the flags of a new order impose on its entry into the market. */
public final class FlagRules {
    private FlagRules() {}

    /**
     * Checks an order that has at least one flag.
     *
     * @param best the best price level that the order could trade with; null if there is none.
     */
    public static RejectReason check(final ExchangeState state, final int order, final PriceLevel best) {
        final OrderRecords orders = state.orders;
        final Instrument instrument = orders.instrument(order);
        if (state.lists.isQuote(order)
                && MakerProtection.isFrozen(state.positions.get(orders.account(order), instrument), state.time())) {
            return RejectReason.MAKER_PROTECTION;
        }
        if (orders.has(order, OrderFlag.POST_ONLY)
                && !orders.isConditional(order)
                && MarketAccess.wouldTake(instrument, best, orders.side(order), orders.price(order))) {
            return RejectReason.POST_ONLY_WOULD_TAKE;
        }
        if (state.terms.wouldTriggerAt(order, state.terms.stopTicks(order))) {
            return RejectReason.WOULD_TRIGGER;
        }
        return orders.has(order, OrderFlag.REDUCE_ONLY) && ReduceOnly.allowedLots(state, order) == 0
                ? RejectReason.NO_POSITION_TO_REDUCE
                : RejectReason.NONE;
    }
}
