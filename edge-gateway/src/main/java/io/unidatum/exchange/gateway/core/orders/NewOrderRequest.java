package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.view.Instrument;
import io.unidatum.exchange.protocol.ExitOptions;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.SpecialTerms;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;

/**
 * A request for a new order.
 *
 * @param prevention the self-trade prevention mode; NULL_VAL for the default.
 * @param postOnly whether the order must not take liquidity.
 * @param reduceOnly whether it must not make the position larger.
 * @param price the limit price, in units of 10<sup>-8</sup>; 0 if the order type has none.
 * @param quantity the quantity, in units of 10<sup>-8</sup>; 0 if a quote amount is given instead.
 * @param clientOrderId empty if none was given.
 */
public record NewOrderRequest(
        Instrument instrument,
        Side side,
        OrderType type,
        TimeInForce timeInForce,
        SelfTradePrevention prevention,
        boolean postOnly,
        boolean reduceOnly,
        long price,
        long quantity,
        SpecialTerms terms,
        String clientOrderId,
        boolean rejectIfTriggered,
        ExitOptions exitOptions) {
    /**
     * Creates a request without exit options or the reject-if-triggered flag. A conditional order therefore triggers
     * immediately if the last price has already reached its stop price.
     */
    public NewOrderRequest(
            final Instrument instrument,
            final Side side,
            final OrderType type,
            final TimeInForce timeInForce,
            final SelfTradePrevention prevention,
            final boolean postOnly,
            final boolean reduceOnly,
            final long price,
            final long quantity,
            final SpecialTerms terms,
            final String clientOrderId) {
        this(
                instrument,
                side,
                type,
                timeInForce,
                prevention,
                postOnly,
                reduceOnly,
                price,
                quantity,
                terms,
                clientOrderId,
                false,
                ExitOptions.NONE);
    }

    /** Returns a copy with the reject-if-triggered flag, which applies only to conditional orders. */
    public NewOrderRequest rejectingIfTriggered(final boolean rejects) {
        return new NewOrderRequest(
                instrument,
                side,
                type,
                timeInForce,
                prevention,
                postOnly,
                reduceOnly,
                price,
                quantity,
                terms,
                clientOrderId,
                rejects && OrderTypes.isConditional(type),
                exitOptions);
    }

    public NewOrderRequest with(final ExitOptions options) {
        return new NewOrderRequest(
                instrument,
                side,
                type,
                timeInForce,
                prevention,
                postOnly,
                reduceOnly,
                price,
                quantity,
                terms,
                clientOrderId,
                rejectIfTriggered,
                options);
    }
}
