package io.unidatum.exchange.engine.events;

import static io.unidatum.exchange.protocol.LittleEndian.putByte;
import static io.unidatum.exchange.protocol.LittleEndian.putInt;
import static io.unidatum.exchange.protocol.LittleEndian.putLong;
import static io.unidatum.exchange.protocol.LittleEndian.putShort;

import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.protocol.LittleEndian;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.event.OrderAcceptedEncoder;
import io.unidatum.exchange.sbe.event.OrderAmendedEncoder;
import io.unidatum.exchange.sbe.event.OrderCancelledEncoder;
import io.unidatum.exchange.sbe.event.OrderRestedEncoder;

/**
 * Writes order events other than trades. Each event is written after the state change, directly into the frame; see
 * {@link LittleEndian}.
 */
public final class OrderEvents {
    /** Length of the block in schema version 0. */
    private static final int AMENDED_LENGTH_0 = OrderAmendedEncoder.oldDisplayedEncodingOffset();

    /** Length of the block in schema version 0. */
    private static final int CANCELLED_LENGTH_0 = OrderCancelledEncoder.displayedQuantityEncodingOffset();

    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final JournalFramer framer;
    private final OriginWriter origin;

    public OrderEvents(final JournalFramer framer, final OriginWriter origin) {
        this.framer = framer;
        this.origin = origin;
    }

    public void accepted(final EngineOrder order) {
        final Account account = order.account;
        final Instrument instrument = order.instrument;
        final int balance = account.find(order.heldAsset());
        final int at = framer.event(OrderAcceptedEncoder.TEMPLATE_ID, OrderAcceptedEncoder.BLOCK_LENGTH);
        final byte[] to = framer.bytes();
        origin.write(to, at + OrderAcceptedEncoder.originEncodingOffset());
        putLong(to, at + OrderAcceptedEncoder.orderIdEncodingOffset(), order.id);
        putLong(to, at + OrderAcceptedEncoder.accountEncodingOffset(), account.id);
        putLong(to, at + OrderAcceptedEncoder.accountSequenceEncodingOffset(), account.nextSequence());
        putLong(to, at + OrderAcceptedEncoder.priceEncodingOffset(), instrument.price(order.price()));
        putLong(to, at + OrderAcceptedEncoder.quantityEncodingOffset(), instrument.quantity(order.quantityLots));
        putLong(to, at + OrderAcceptedEncoder.availableEncodingOffset(), account.availableAt(balance));
        putLong(to, at + OrderAcceptedEncoder.heldEncodingOffset(), account.heldAt(balance));
        putInt(to, at + OrderAcceptedEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putInt(to, at + OrderAcceptedEncoder.makerRateEncodingOffset(), order.makerRate);
        putInt(to, at + OrderAcceptedEncoder.takerRateEncodingOffset(), order.takerRate);
        putShort(to, at + OrderAcceptedEncoder.flagsEncodingOffset(), order.flags);
        putByte(to, at + OrderAcceptedEncoder.sideEncodingOffset(), order.sideCode());
        putByte(to, at + OrderAcceptedEncoder.orderTypeEncodingOffset(), order.typeCode);
        putByte(to, at + OrderAcceptedEncoder.timeInForceEncodingOffset(), order.timeInForceCode);
        putByte(
                to,
                at + OrderAcceptedEncoder.selfTradePreventionEncodingOffset(),
                SelfTrades.protocol(order.prevention()).value());
        clientOrderId.copyFrom(order).write(to, at + OrderAcceptedEncoder.clientOrderIdEncodingOffset());
    }

    public void rested(final EngineOrder order) {
        final Instrument instrument = order.instrument;
        final int at = framer.event(OrderRestedEncoder.TEMPLATE_ID, OrderRestedEncoder.BLOCK_LENGTH);
        final byte[] to = framer.bytes();
        putLong(to, at + OrderRestedEncoder.orderIdEncodingOffset(), order.id);
        putLong(to, at + OrderRestedEncoder.instrumentSequenceEncodingOffset(), instrument.nextSequence());
        putLong(to, at + OrderRestedEncoder.priceEncodingOffset(), instrument.price(order.price()));
        putLong(to, at + OrderRestedEncoder.quantityEncodingOffset(), instrument.quantity(order.visible()));
        putInt(to, at + OrderRestedEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putByte(to, at + OrderRestedEncoder.sideEncodingOffset(), order.sideCode());
    }

    /** Writes a cancellation after the hold was released. For a resting iceberg it includes the displayed quantity. */
    public void cancelled(
            final EngineOrder order,
            final CancelReason reason,
            final boolean wasResting,
            final long lots,
            final long displayedLots) {
        final Account account = order.account;
        final Instrument instrument = order.instrument;
        final int balance = account.find(order.heldAsset());
        final boolean hadHidden = wasResting && order.display() != 0;
        final int at = hadHidden
                ? framer.event(
                        OrderCancelledEncoder.TEMPLATE_ID, OrderCancelledEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1)
                : framer.event(OrderCancelledEncoder.TEMPLATE_ID, CANCELLED_LENGTH_0);
        final byte[] to = framer.bytes();
        origin.write(to, at + OrderCancelledEncoder.originEncodingOffset());
        putLong(to, at + OrderCancelledEncoder.orderIdEncodingOffset(), order.id);
        putLong(to, at + OrderCancelledEncoder.accountEncodingOffset(), account.id);
        putLong(to, at + OrderCancelledEncoder.accountSequenceEncodingOffset(), account.nextSequence());
        putLong(
                to,
                at + OrderCancelledEncoder.instrumentSequenceEncodingOffset(),
                wasResting ? instrument.nextSequence() : 0);
        putLong(to, at + OrderCancelledEncoder.priceEncodingOffset(), instrument.price(order.price()));
        putLong(to, at + OrderCancelledEncoder.cancelledQuantityEncodingOffset(), instrument.quantity(lots));
        putLong(to, at + OrderCancelledEncoder.availableEncodingOffset(), account.availableAt(balance));
        putLong(to, at + OrderCancelledEncoder.heldEncodingOffset(), account.heldAt(balance));
        putInt(to, at + OrderCancelledEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putByte(to, at + OrderCancelledEncoder.sideEncodingOffset(), order.sideCode());
        putByte(
                to,
                at + OrderCancelledEncoder.statusEncodingOffset(),
                status(reason).value());
        putByte(to, at + OrderCancelledEncoder.reasonEncodingOffset(), reason.value());
        if (hadHidden) {
            putLong(
                    to,
                    at + OrderCancelledEncoder.displayedQuantityEncodingOffset(),
                    instrument.quantity(displayedLots));
        }
    }

    /** Writes an amendment after it was applied. Orders outside the book consume no instrument sequence. */
    public void amended(
            final EngineOrder order,
            final long oldTicks,
            final long oldLeavesLots,
            final long oldVisibleLots,
            final boolean priorityKept) {
        amended(order, oldTicks, oldLeavesLots, oldVisibleLots, priorityKept, false);
    }

    /** As above. The stop price is reported if the order is outside the book, or if the amendment has moved it. */
    public void amended(
            final EngineOrder order,
            final long oldTicks,
            final long oldLeavesLots,
            final long oldVisibleLots,
            final boolean priorityKept,
            final boolean hasMovedStop) {
        final Account account = order.account;
        final Instrument instrument = order.instrument;
        final int balance = account.find(order.heldAsset());
        final boolean iceberg = order.display() != 0;
        final boolean waiting = order.waitingPlace != null;
        final int at = iceberg || waiting || hasMovedStop
                ? framer.event(
                        OrderAmendedEncoder.TEMPLATE_ID, OrderAmendedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1)
                : framer.event(OrderAmendedEncoder.TEMPLATE_ID, AMENDED_LENGTH_0);
        final byte[] to = framer.bytes();
        origin.write(to, at + OrderAmendedEncoder.originEncodingOffset());
        putLong(to, at + OrderAmendedEncoder.orderIdEncodingOffset(), order.id);
        putLong(to, at + OrderAmendedEncoder.accountEncodingOffset(), account.id);
        putLong(to, at + OrderAmendedEncoder.accountSequenceEncodingOffset(), account.nextSequence());
        putLong(
                to,
                at + OrderAmendedEncoder.instrumentSequenceEncodingOffset(),
                waiting ? 0 : instrument.nextSequence());
        putLong(to, at + OrderAmendedEncoder.oldPriceEncodingOffset(), instrument.price(oldTicks));
        putLong(to, at + OrderAmendedEncoder.oldLeavesEncodingOffset(), instrument.quantity(oldLeavesLots));
        putLong(to, at + OrderAmendedEncoder.newPriceEncodingOffset(), instrument.price(order.price()));
        putLong(to, at + OrderAmendedEncoder.newLeavesEncodingOffset(), instrument.quantity(order.leaves()));
        putLong(to, at + OrderAmendedEncoder.newQuantityEncodingOffset(), instrument.quantity(order.quantityLots));
        putLong(to, at + OrderAmendedEncoder.availableEncodingOffset(), account.availableAt(balance));
        putLong(to, at + OrderAmendedEncoder.heldEncodingOffset(), account.heldAt(balance));
        putInt(to, at + OrderAmendedEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putByte(to, at + OrderAmendedEncoder.sideEncodingOffset(), order.sideCode());
        putByte(
                to,
                at + OrderAmendedEncoder.priorityKeptEncodingOffset(),
                (priorityKept ? BooleanType.TRUE : BooleanType.FALSE).value());
        if (iceberg) {
            putDisplayed(
                    to,
                    at,
                    instrument.quantity(oldVisibleLots),
                    priorityKept ? instrument.quantity(order.visible()) : OrderAmendedEncoder.newDisplayedNullValue(),
                    OrderAmendedEncoder.newStopPriceNullValue());
        } else if (waiting || hasMovedStop) {
            putDisplayed(
                    to,
                    at,
                    OrderAmendedEncoder.oldDisplayedNullValue(),
                    OrderAmendedEncoder.newDisplayedNullValue(),
                    instrument.price(order.stopTicks));
        }
    }

    private static void putDisplayed(
            final byte[] to, final int at, final long oldDisplayed, final long newDisplayed, final long newStopPrice) {
        putLong(to, at + OrderAmendedEncoder.oldDisplayedEncodingOffset(), oldDisplayed);
        putLong(to, at + OrderAmendedEncoder.newDisplayedEncodingOffset(), newDisplayed);
        putLong(to, at + OrderAmendedEncoder.newStopPriceEncodingOffset(), newStopPrice);
    }

    private static OrderStatus status(final CancelReason reason) {
        return reason == CancelReason.EXPIRED ? OrderStatus.EXPIRED : OrderStatus.CANCELLED;
    }
}
