package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.AmendOrderEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.NewOrderListEncoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderEncoder;
import io.unidatum.exchange.sbe.order.TestOrderEncoder;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes the commands that gateways send for traders; every method returns a fresh message. */
public abstract class TraderCommands extends CommandEnvelope {
    /** Encodes an order list from NewOrder messages. */
    public byte[] list(final ListType type, final List<byte[]> orders) {
        final NewOrderListEncoder list = next().newOrderList().listType(type);
        final NewOrderListEncoder.OrdersEncoder group = list.ordersCount(orders.size());
        final int fields = MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.ENCODED_LENGTH;
        for (final byte[] order : orders) {
            buffer.putBytes(list.limit(), order, fields, order.length - fields);
            group.next();
        }
        return message();
    }

    public byte[] newOrder(
            final long instrument,
            final Side side,
            final OrderType type,
            final TimeInForce timeInForce,
            final long price,
            final long quantity,
            final String clientOrderId) {
        next().newOrder()
                .instrumentId(instrument)
                .side(side)
                .orderType(type)
                .timeInForce(timeInForce)
                .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST)
                .price(price)
                .quantity(quantity)
                .clientOrderId(clientOrderId)
                .trailingOffset(NewOrderEncoder.trailingOffsetNullValue())
                .trailingRate(NewOrderEncoder.trailingRateNullValue());
        return message();
    }

    /** Replaces an order by one that is given as a NewOrder. */
    public byte[] replace(final long orderId, final OrderStatus requiredStatus, final byte[] order) {
        addOrder(next().replaceOrder().orderId(orderId).requiredStatus(requiredStatus), order);
        return message();
    }

    public static void addOrder(final ReplaceOrderEncoder replace, final byte[] order) {
        final ReplaceOrderEncoder.OrdersEncoder group = replace.ordersCount(1);
        final int fields = MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.ENCODED_LENGTH;
        replace.buffer().putBytes(replace.limit(), order, fields, order.length - fields);
        group.next();
    }

    /** Puts a command into a TestOrder with the same command header. */
    public static byte[] testOf(final byte[] command) {
        final int envelope = MessageHeaderEncoder.ENCODED_LENGTH + TestOrderEncoder.BLOCK_LENGTH;
        final UnsafeBuffer test = new UnsafeBuffer(Arrays.copyOf(command, envelope + command.length));
        new TestOrderEncoder().wrapAndApplyHeader(test, 0, new MessageHeaderEncoder());
        test.putBytes(envelope, command);
        return test.byteArray();
    }

    public byte[] cancel(final long orderId, final String clientOrderId) {
        next().cancelOrder().orderId(orderId).clientOrderId(clientOrderId);
        return message();
    }

    public byte[] amend(final long orderId, final String clientOrderId, final long newPrice, final long newQuantity) {
        next().amendOrder()
                .orderId(orderId)
                .clientOrderId(clientOrderId)
                .newPrice(newPrice)
                .newQuantity(newQuantity)
                .newStopPrice(AmendOrderEncoder.newStopPriceNullValue());
        return message();
    }

    /** Encodes an amendment that changes the stop price of an untriggered order. */
    public byte[] amendStop(final long orderId, final long newPrice, final long newQuantity, final long newStopPrice) {
        next().amendOrder()
                .orderId(orderId)
                .newPrice(newPrice)
                .newQuantity(newQuantity)
                .newStopPrice(newStopPrice);
        return message();
    }

    public byte[] massCancel(final long instrument, final Side side) {
        next().massCancel().instrumentId(instrument).side(side);
        return message();
    }

    public byte[] firmMassCancel(final long instrument, final Side side) {
        next().firmMassCancel().instrumentId(instrument).side(side);
        return message();
    }

    public byte[] setFirmDeadManTimer(final long timeoutNs) {
        next().setFirmDeadManTimer().timeoutNs(timeoutNs);
        return message();
    }

    public byte[] openSender(final int window) {
        next().openSender().window(window);
        return message();
    }

    public byte[] killSwitch(final String reason) {
        next().killSwitch().reason(reason);
        return message();
    }

    /** Sets the state of the connection identified by {@link #connectionId}. */
    public byte[] setConnection(final long sessionId, final long gracePeriodNs, final ConnectionState state) {
        next().setConnection().sessionId(sessionId).gracePeriodNs(gracePeriodNs).state(state);
        return message();
    }

    public byte[] setDeadManTimer(final long timeoutNs) {
        next().setDeadManTimer().timeoutNs(timeoutNs);
        return message();
    }

    /** Renames a sub-account, or creates one if the id is 0. */
    public byte[] setSubAccount(final long subAccount, final String name) {
        next().setSubAccount().subAccount(subAccount).name(name);
        return message();
    }

    public byte[] transfer(final long from, final long to, final int asset, final long amount) {
        next().transfer().fromAccount(from).toAccount(to).assetId(asset).amount(amount);
        return message();
    }

    public byte[] setMakerProtection(final long instrument, final long quantity, final long windowNs, final long freezeNs) {
        next().setMakerProtection()
                .instrumentId(instrument)
                .quantity(quantity)
                .windowNs(windowNs)
                .freezeNs(freezeNs);
        return message();
    }

    /** One level of a mass quote. */
    public record Level(Side side, long price, long quantity) {}

    public byte[] massQuote(
            final long instrument, final int flags, final SelfTradePrevention prevention, final Level... levels) {
        final MassQuoteEncoder encoder = next().massQuote();
        encoder.instrumentId(instrument).selfTradePrevention(prevention);
        buffer.putShort(encoder.offset() + MassQuoteEncoder.flagsEncodingOffset(), (short) flags);
        final MassQuoteEncoder.QuotesEncoder group = encoder.quotesCount(levels.length);
        for (final Level level : levels) {
            group.next().price(level.price).quantity(level.quantity).side(level.side);
        }
        return message();
    }

    public byte[] requestWithdrawal(final int asset, final long amount, final long maxFee, final String address) {
        next().requestWithdrawal().assetId(asset).amount(amount).maxFee(maxFee).address(address);
        return message();
    }
}
