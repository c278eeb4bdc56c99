package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.snapshot.OrderStateEncoder;
import java.util.List;

/**
 * Writes an instrument's open orders in canonical order: bids and then asks in price-time priority, waiting orders by
 * id, triggered orders in queue order, standby orders, and finally pending orders.
 */
final class OrderSnapshotWriter {
    private final OrderStateEncoder encoder = new OrderStateEncoder();
    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final ExchangeState state;
    private final SnapshotOutput output;

    OrderSnapshotWriter(final ExchangeState state, final SnapshotOutput output) {
        this.state = state;
        this.output = output;
    }

    void orders(final Instrument instrument, final List<Integer> pending) {
        instrument.forEachResting(this::order);
        instrument.triggers.waiting().forEach(this::order);
        int elected = instrument.triggers.firstElected();
        while (elected != NO_ORDER) {
            order(elected);
            elected = state.terms.nextTriggered(elected);
        }
        instrument.triggers.standby().forEach(this::order);
        pending.forEach(this::order);
    }

    void order(final int order) {
        final Instrument instrument = state.orders.instrument(order);
        encoder.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .orderId(state.orders.id(order))
                .account(state.accounts.id(state.orders.account(order)))
                .instrumentId(state.orders.instrument(order).id)
                .side(state.orders.protocolSide(order))
                .orderType(state.orders.type(order))
                .timeInForce(state.orders.timeInForce(order))
                .selfTradePrevention(SelfTrades.protocol(state.orders.prevention(order)))
                .price(state.orders.protocolPrice(order))
                .quantity(state.orders.quantity(order))
                .leaves(state.orders.leavesQuantity(order))
                .makerRate(state.orders.makerRate(order))
                .takerRate(state.orders.takerRate(order))
                .makerNotional(state.extras.makerNotional(order))
                .takerNotional(state.extras.takerNotional(order))
                .fee(state.extras.netFee(order))
                .hold(state.orders.hold(order))
                .acceptedTime(state.orders.acceptedTime(order))
                .place(state.terms.place(order))
                .visible(instrument.quantity(state.orders.visible(order)))
                .displayQuantity(instrument.quantity(state.orders.display(order)))
                .stopPrice(instrument.price(state.terms.stopTicks(order)))
                .trailingOffset(state.terms.trailingOffset(order))
                .trailingPeak(instrument.price(state.terms.trailingPeak(order)))
                .expireTime(state.terms.expireTime(order))
                .linkedOrderId(state.terms.linked(order) == NO_ORDER ? 0 : state.orders.id(state.terms.linked(order)))
                .connectionId(state.extras.connectionId(order))
                .trailingRate(state.terms.trailingRate(order))
                .publicId(state.orders.isResting(order) ? state.orders.priority(order) : 0);
        output.buffer()
                .putShort(
                        encoder.offset() + OrderStateEncoder.flagsEncodingOffset(),
                        (short) state.orders.flags(order),
                        OrderStateEncoder.BYTE_ORDER);
        state.orders
                .clientOrderId(order, clientOrderId)
                .write(output.buffer(), encoder.offset() + OrderStateEncoder.clientOrderIdEncodingOffset());
        output.emit(
                OrderStateEncoder.placeEncodingOffset(),
                output.version() < SnapshotWriter.WITH_SENDERS
                        ? OrderStateEncoder.publicIdEncodingOffset()
                        : OrderStateEncoder.BLOCK_LENGTH);
    }
}
