package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.TriggerBook;
import io.unidatum.exchange.sbe.snapshot.OrderStateEncoder;
import java.util.List;

/**
 * Writes an instrument's open orders in canonical order: bids and then asks in price-time priority, waiting orders by
 * id, triggered orders in queue order, standby orders, and finally pending orders.
 */
final class OrderSnapshotWriter {
    private final OrderStateEncoder encoder = new OrderStateEncoder();
    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final SnapshotOutput output;

    OrderSnapshotWriter(final SnapshotOutput output) {
        this.output = output;
    }

    void orders(final Instrument instrument, final List<EngineOrder> pending) {
        instrument.forEachResting(this::order);
        instrument.triggers.waiting().forEach(this::order);
        EngineOrder elected = instrument.triggers.firstElected();
        while (elected != null) {
            order(elected);
            elected = TriggerBook.behind(elected);
        }
        instrument.triggers.standby().forEach(this::order);
        pending.forEach(this::order);
    }

    void order(final EngineOrder order) {
        final Instrument instrument = order.instrument;
        encoder.wrapAndApplyHeader(output.buffer(), 0, output.header())
                .orderId(order.id)
                .account(order.account.id)
                .instrumentId(order.instrument.id)
                .side(order.protocolSide())
                .orderType(order.type())
                .timeInForce(order.timeInForce())
                .selfTradePrevention(SelfTrades.protocol(order.prevention()))
                .price(order.protocolPrice())
                .quantity(order.quantity())
                .leaves(order.leavesQuantity())
                .makerRate(order.makerRate)
                .takerRate(order.takerRate)
                .makerNotional(order.makerNotional)
                .takerNotional(order.takerNotional)
                .fee(order.netFee())
                .hold(order.hold)
                .acceptedTime(order.acceptedTime)
                .place(order.place())
                .visible(instrument.quantity(order.visible()))
                .displayQuantity(instrument.quantity(order.display()))
                .stopPrice(instrument.price(order.stopTicks))
                .trailingOffset(order.trailingOffset)
                .trailingPeak(instrument.price(order.trailingPeak))
                .expireTime(order.expireTime)
                .linkedOrderId(order.linked == null ? 0 : order.linked.id)
                .connectionId(order.connectionId)
                .trailingRate(order.trailingRate)
                .publicId(order.isResting() ? order.priority : 0);
        output.buffer()
                .putShort(
                        encoder.offset() + OrderStateEncoder.flagsEncodingOffset(),
                        (short) order.flags,
                        OrderStateEncoder.BYTE_ORDER);
        clientOrderId
                .copyFrom(order)
                .write(output.buffer(), encoder.offset() + OrderStateEncoder.clientOrderIdEncodingOffset());
        output.emit(
                OrderStateEncoder.placeEncodingOffset(),
                output.version() < SnapshotWriter.WITH_SENDERS
                        ? OrderStateEncoder.publicIdEncodingOffset()
                        : OrderStateEncoder.BLOCK_LENGTH);
    }
}
