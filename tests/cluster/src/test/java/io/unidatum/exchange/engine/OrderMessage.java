package io.unidatum.exchange.engine;

import static io.unidatum.exchange.engine.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.EngineFixture.d;

import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import java.util.function.Consumer;
import java.util.function.Function;

/** Builds a NewOrder command of any type for DEC/USD. */
public final class OrderMessage implements Function<Commands, byte[]> {
    private Consumer<NewOrderEncoder> fields;

    private OrderMessage(final Consumer<NewOrderEncoder> fields) {
        this.fields = fields;
    }

    private static OrderMessage of(final Side side, final OrderType type, final String quantity) {
        return new OrderMessage(order -> order.instrumentId(DEC_USD)
                .side(side)
                .orderType(type)
                .timeInForce(TimeInForce.GTC)
                .quantity(d(quantity)));
    }

    private OrderMessage with(final Consumer<NewOrderEncoder> field) {
        fields = fields.andThen(field);
        return this;
    }

    public static OrderMessage limit(final Side side, final String quantity, final String price) {
        return of(side, OrderType.LIMIT, quantity).price(price);
    }

    public static OrderMessage market(final Side side, final String quantity) {
        return of(side, OrderType.MARKET, quantity).in(TimeInForce.IOC);
    }

    public static OrderMessage forAmount(final String quoteAmount) {
        return market(Side.BUY, "0").amount(quoteAmount);
    }

    public static OrderMessage waiting(final OrderType type, final Side side, final String quantity, final String stopPrice) {
        return of(side, type, quantity).stopPrice(stopPrice);
    }

    public static OrderMessage stop(final Side side, final String quantity, final String stopPrice) {
        return waiting(OrderType.STOP, side, quantity, stopPrice);
    }

    public static OrderMessage stopLimit(
            final Side side, final String quantity, final String stopPrice, final String limitPrice) {
        return waiting(OrderType.STOP_LIMIT, side, quantity, stopPrice).price(limitPrice);
    }

    public static OrderMessage takeProfit(final Side side, final String quantity, final String stopPrice) {
        return waiting(OrderType.TAKE_PROFIT, side, quantity, stopPrice);
    }

    public static OrderMessage trailing(final Side side, final String quantity, final String offset) {
        return of(side, OrderType.TRAILING_STOP, quantity).offset(offset);
    }

    public static OrderMessage trailingBy(final Side side, final String quantity, final int partsPerMillion) {
        return of(side, OrderType.TRAILING_STOP, quantity).rate(partsPerMillion);
    }

    public OrderMessage rate(final int partsPerMillion) {
        return with(order -> order.trailingRate(partsPerMillion));
    }

    public OrderMessage offset(final String offset) {
        return with(order -> order.trailingOffset(d(offset)));
    }

    public OrderMessage price(final String limitPrice) {
        return with(order -> order.price(d(limitPrice)));
    }

    public OrderMessage quantity(final String quantity) {
        return with(order -> order.quantity(d(quantity)));
    }

    public OrderMessage stopPrice(final String stopPrice) {
        return with(order -> order.stopPrice(d(stopPrice)));
    }

    public OrderMessage amount(final String amount) {
        return with(order -> order.quoteAmount(d(amount)));
    }

    public OrderMessage in(final TimeInForce timeInForce) {
        return with(order -> order.timeInForce(timeInForce));
    }

    public OrderMessage until(final long time) {
        return expiring(time).in(TimeInForce.GTD);
    }

    public OrderMessage expiring(final long time) {
        return with(order -> order.expireTime(time));
    }

    public OrderMessage showing(final String displayQuantity) {
        return with(order -> order.displayQuantity(d(displayQuantity)));
    }

    public OrderMessage preventing(final SelfTradePrevention prevention) {
        return with(order -> order.selfTradePrevention(prevention));
    }

    public OrderMessage postOnly() {
        return with(order -> order.flags().postOnly(true));
    }

    public OrderMessage reduceOnly() {
        return with(order -> order.flags().reduceOnly(true));
    }

    public OrderMessage flags(final int flags) {
        return with(order -> order.buffer()
                .putShort(
                        order.offset() + NewOrderEncoder.flagsEncodingOffset(),
                        (short) flags,
                        NewOrderEncoder.BYTE_ORDER));
    }

    public OrderMessage id(final String clientOrderId) {
        return with(order -> order.clientOrderId(clientOrderId));
    }

    @Override
    public byte[] apply(final Commands commands) {
        fields.accept(commands.next().newOrder());
        return commands.message();
    }
}
