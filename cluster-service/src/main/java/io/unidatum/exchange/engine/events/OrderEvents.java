package io.unidatum.exchange.engine.events;

import static io.unidatum.exchange.protocol.LittleEndian.putByte;
import static io.unidatum.exchange.protocol.LittleEndian.putInt;
import static io.unidatum.exchange.protocol.LittleEndian.putLong;
import static io.unidatum.exchange.protocol.LittleEndian.putShort;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.Balances;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.OrderRecords;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.SpecialTerms;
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
    private final OrderRecords orders;
    private final SpecialTerms terms;
    private final AccountRegistry accounts;
    private final Balances balances;
    private final JournalFramer framer;
    private final OriginWriter origin;

    public OrderEvents(final ExchangeState state, final JournalFramer framer, final OriginWriter origin) {
        this.orders = state.orders;
        this.terms = state.terms;
        this.accounts = state.accounts;
        this.balances = state.balances;
        this.framer = framer;
        this.origin = origin;
    }

    public void accepted(final int order) {
        final int account = orders.account(order);
        final Instrument instrument = orders.instrument(order);
        final int balance = balances.find(account, orders.heldAsset(order));
        final int at = framer.event(OrderAcceptedEncoder.TEMPLATE_ID, OrderAcceptedEncoder.BLOCK_LENGTH);
        final byte[] to = framer.bytes();
        origin.write(to, at + OrderAcceptedEncoder.originEncodingOffset());
        putLong(to, at + OrderAcceptedEncoder.orderIdEncodingOffset(), orders.id(order));
        putLong(to, at + OrderAcceptedEncoder.accountEncodingOffset(), accounts.id(account));
        putLong(to, at + OrderAcceptedEncoder.accountSequenceEncodingOffset(), accounts.nextSequence(account));
        putLong(to, at + OrderAcceptedEncoder.priceEncodingOffset(), instrument.price(orders.price(order)));
        putLong(
                to,
                at + OrderAcceptedEncoder.quantityEncodingOffset(),
                instrument.quantity(orders.quantityLots(order)));
        putLong(to, at + OrderAcceptedEncoder.availableEncodingOffset(), balances.availableAt(balance));
        putLong(to, at + OrderAcceptedEncoder.heldEncodingOffset(), balances.heldAt(balance));
        putInt(to, at + OrderAcceptedEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putInt(to, at + OrderAcceptedEncoder.makerRateEncodingOffset(), orders.makerRate(order));
        putInt(to, at + OrderAcceptedEncoder.takerRateEncodingOffset(), orders.takerRate(order));
        putShort(to, at + OrderAcceptedEncoder.flagsEncodingOffset(), orders.flags(order));
        putByte(to, at + OrderAcceptedEncoder.sideEncodingOffset(), orders.sideCode(order));
        putByte(to, at + OrderAcceptedEncoder.orderTypeEncodingOffset(), orders.typeCode(order));
        putByte(to, at + OrderAcceptedEncoder.timeInForceEncodingOffset(), orders.timeInForceCode(order));
        putByte(
                to,
                at + OrderAcceptedEncoder.selfTradePreventionEncodingOffset(),
                SelfTrades.protocol(orders.prevention(order)).value());
        orders.clientOrderId(order, clientOrderId).write(to, at + OrderAcceptedEncoder.clientOrderIdEncodingOffset());
    }

    public void rested(final int order) {
        final Instrument instrument = orders.instrument(order);
        final int at = framer.event(OrderRestedEncoder.TEMPLATE_ID, OrderRestedEncoder.BLOCK_LENGTH);
        final byte[] to = framer.bytes();
        putLong(to, at + OrderRestedEncoder.orderIdEncodingOffset(), orders.id(order));
        putLong(to, at + OrderRestedEncoder.instrumentSequenceEncodingOffset(), instrument.nextSequence());
        putLong(to, at + OrderRestedEncoder.priceEncodingOffset(), instrument.price(orders.price(order)));
        putLong(to, at + OrderRestedEncoder.quantityEncodingOffset(), instrument.quantity(orders.visible(order)));
        putInt(to, at + OrderRestedEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putByte(to, at + OrderRestedEncoder.sideEncodingOffset(), orders.sideCode(order));
    }

    /** Writes a cancellation after the hold was released. For a resting iceberg it includes the displayed quantity. */
    public void cancelled(
            final int order,
            final CancelReason reason,
            final boolean wasResting,
            final long lots,
            final long displayedLots) {
        final int account = orders.account(order);
        final Instrument instrument = orders.instrument(order);
        final int balance = balances.find(account, orders.heldAsset(order));
        final boolean hadHidden = wasResting && orders.display(order) != 0;
        final int at = hadHidden
                ? framer.event(
                        OrderCancelledEncoder.TEMPLATE_ID, OrderCancelledEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1)
                : framer.event(OrderCancelledEncoder.TEMPLATE_ID, CANCELLED_LENGTH_0);
        final byte[] to = framer.bytes();
        origin.write(to, at + OrderCancelledEncoder.originEncodingOffset());
        putLong(to, at + OrderCancelledEncoder.orderIdEncodingOffset(), orders.id(order));
        putLong(to, at + OrderCancelledEncoder.accountEncodingOffset(), accounts.id(account));
        putLong(to, at + OrderCancelledEncoder.accountSequenceEncodingOffset(), accounts.nextSequence(account));
        putLong(
                to,
                at + OrderCancelledEncoder.instrumentSequenceEncodingOffset(),
                wasResting ? instrument.nextSequence() : 0);
        putLong(to, at + OrderCancelledEncoder.priceEncodingOffset(), instrument.price(orders.price(order)));
        putLong(to, at + OrderCancelledEncoder.cancelledQuantityEncodingOffset(), instrument.quantity(lots));
        putLong(to, at + OrderCancelledEncoder.availableEncodingOffset(), balances.availableAt(balance));
        putLong(to, at + OrderCancelledEncoder.heldEncodingOffset(), balances.heldAt(balance));
        putInt(to, at + OrderCancelledEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putByte(to, at + OrderCancelledEncoder.sideEncodingOffset(), orders.sideCode(order));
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
            final int order,
            final long oldTicks,
            final long oldLeavesLots,
            final long oldVisibleLots,
            final boolean priorityKept) {
        amended(order, oldTicks, oldLeavesLots, oldVisibleLots, priorityKept, false);
    }

    /** As above. The stop price is reported if the order is outside the book, or if the amendment has moved it. */
    public void amended(
            final int order,
            final long oldTicks,
            final long oldLeavesLots,
            final long oldVisibleLots,
            final boolean priorityKept,
            final boolean hasMovedStop) {
        final int account = orders.account(order);
        final Instrument instrument = orders.instrument(order);
        final int balance = balances.find(account, orders.heldAsset(order));
        final boolean iceberg = orders.display(order) != 0;
        final boolean waiting = terms.waitingPlace(order) != null;
        final int at = iceberg || waiting || hasMovedStop
                ? framer.event(
                        OrderAmendedEncoder.TEMPLATE_ID, OrderAmendedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_1)
                : framer.event(OrderAmendedEncoder.TEMPLATE_ID, AMENDED_LENGTH_0);
        final byte[] to = framer.bytes();
        origin.write(to, at + OrderAmendedEncoder.originEncodingOffset());
        putLong(to, at + OrderAmendedEncoder.orderIdEncodingOffset(), orders.id(order));
        putLong(to, at + OrderAmendedEncoder.accountEncodingOffset(), accounts.id(account));
        putLong(to, at + OrderAmendedEncoder.accountSequenceEncodingOffset(), accounts.nextSequence(account));
        putLong(
                to,
                at + OrderAmendedEncoder.instrumentSequenceEncodingOffset(),
                waiting ? 0 : instrument.nextSequence());
        putLong(to, at + OrderAmendedEncoder.oldPriceEncodingOffset(), instrument.price(oldTicks));
        putLong(to, at + OrderAmendedEncoder.oldLeavesEncodingOffset(), instrument.quantity(oldLeavesLots));
        putLong(to, at + OrderAmendedEncoder.newPriceEncodingOffset(), instrument.price(orders.price(order)));
        putLong(to, at + OrderAmendedEncoder.newLeavesEncodingOffset(), instrument.quantity(orders.leaves(order)));
        putLong(
                to,
                at + OrderAmendedEncoder.newQuantityEncodingOffset(),
                instrument.quantity(orders.quantityLots(order)));
        putLong(to, at + OrderAmendedEncoder.availableEncodingOffset(), balances.availableAt(balance));
        putLong(to, at + OrderAmendedEncoder.heldEncodingOffset(), balances.heldAt(balance));
        putInt(to, at + OrderAmendedEncoder.instrumentIdEncodingOffset(), (int) instrument.id);
        putByte(to, at + OrderAmendedEncoder.sideEncodingOffset(), orders.sideCode(order));
        putByte(
                to,
                at + OrderAmendedEncoder.priorityKeptEncodingOffset(),
                (priorityKept ? BooleanType.TRUE : BooleanType.FALSE).value());
        if (iceberg) {
            putDisplayed(
                    to,
                    at,
                    instrument.quantity(oldVisibleLots),
                    priorityKept
                            ? instrument.quantity(orders.visible(order))
                            : OrderAmendedEncoder.newDisplayedNullValue(),
                    OrderAmendedEncoder.newStopPriceNullValue());
        } else if (waiting || hasMovedStop) {
            putDisplayed(
                    to,
                    at,
                    OrderAmendedEncoder.oldDisplayedNullValue(),
                    OrderAmendedEncoder.newDisplayedNullValue(),
                    instrument.price(terms.stopTicks(order)));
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
