package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.view.Instrument;
import io.unidatum.exchange.protocol.ExitOptions;
import io.unidatum.exchange.protocol.SpecialTerms;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;

/**
 * A request for a one-cancels-the-other (OCO) pair. Prices and quantity in units of 10<sup>-8</sup>.
 *
 * @param prevention the self-trade prevention mode of both legs; NULL_VAL for the default.
 * @param stopLimitPrice the limit price of the stop order; 0 if it executes as a market order.
 * @param expireTime the expiry in cluster time, in ns; 0 if the orders do not expire.
 * @param clientOrderId the client's id for the limit order; empty if none was given.
 * @param stopClientOrderId the client's id for the stop order; empty if none was given.
 */
public record OcoRequest(
        Instrument instrument,
        Side side,
        TimeInForce timeInForce,
        SelfTradePrevention prevention,
        boolean postOnly,
        boolean reduceOnly,
        long quantity,
        long price,
        long stopPrice,
        long stopLimitPrice,
        long expireTime,
        String clientOrderId,
        String stopClientOrderId,
        boolean rejectIfTriggered,
        ExitOptions exitOptions) {
    OcoRequest triggeringAtOnce() {
        return new OcoRequest(
                instrument,
                side,
                timeInForce,
                prevention,
                postOnly,
                reduceOnly,
                quantity,
                price,
                stopPrice,
                stopLimitPrice,
                expireTime,
                clientOrderId,
                stopClientOrderId,
                false,
                exitOptions);
    }

    public NewOrderRequest limitLeg(final long linkedOrderId) {
        return leg(OrderType.LIMIT, postOnly, price, 0, linkedOrderId, clientOrderId);
    }

    /** Returns the stop leg, which is never post-only. */
    NewOrderRequest stopLeg(final long linkedOrderId) {
        return leg(
                stopLimitPrice == 0 ? OrderType.STOP : OrderType.STOP_LIMIT,
                false,
                stopLimitPrice,
                stopPrice,
                linkedOrderId,
                stopClientOrderId);
    }

    private NewOrderRequest leg(
            final OrderType type,
            final boolean onlyPosts,
            final long limit,
            final long trigger,
            final long linkedOrderId,
            final String name) {
        return new NewOrderRequest(
                        instrument,
                        side,
                        type,
                        timeInForce,
                        prevention,
                        onlyPosts,
                        reduceOnly,
                        limit,
                        quantity,
                        new SpecialTerms(trigger, 0, expireTime, 0, 0, 0, linkedOrderId),
                        name)
                .rejectingIfTriggered(rejectIfTriggered)
                .with(exitOptions.forLeg(type));
    }
}
