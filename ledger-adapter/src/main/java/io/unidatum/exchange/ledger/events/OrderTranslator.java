package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.OrderRow;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.protocol.OrderSpecCodec;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.OriginDecoder;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.OrderReducedDecoder;
import io.unidatum.exchange.sbe.event.OrderRefilledDecoder;
import io.unidatum.exchange.sbe.event.OrderRestedDecoder;
import io.unidatum.exchange.sbe.event.OrderTermsDecoder;
import io.unidatum.exchange.sbe.event.OrderTriggeredDecoder;

/** Translates order events other than trades into rows. Not thread safe. */
final class OrderTranslator extends Translator {
    private final InstrumentAssets instruments;

    OrderTranslator(final InstrumentAssets instruments) {
        this.instruments = instruments;
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        final OrderRow row = batch.orders.create(event.orderId()).touch(sequence, time);
        final OriginDecoder origin = event.origin();
        row.accountId = event.account();
        row.accepted = OrderSpecCodec.decode(event);
        requireKnown(row.accepted.type() != OrderType.SBE_UNKNOWN, "order type");
        requireKnown(row.accepted.timeInForce() != TimeInForce.SBE_UNKNOWN, "time in force");
        requireKnown(row.accepted.prevention() != SelfTradePrevention.SBE_UNKNOWN, "self-trade prevention");
        row.wasPending = event.flags().pending();
        row.status = OrderStatus.NEW.value();
        row.acceptedSequence = sequence;
        row.createdAtNs = time;
        row.actor = origin.actor();
        row.requestIdHigh = origin.requestIdHigh();
        row.requestIdLow = origin.requestIdLow();
        row.makerRate = event.makerRate();
        row.takerRate = event.takerRate();
        setHeldAsset(event.account(), event.instrumentId(), event.sideRaw(), event.available(), event.held());
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        final OrderRow row = batch.orders.change(event.orderId()).touch(sequence, time);
        requireKnown(event.status() != OrderStatus.SBE_UNKNOWN, "order status");
        requireKnown(event.reason() != CancelReason.SBE_UNKNOWN, "cancel reason");
        row.status = event.statusRaw();
        row.cancelReason = event.reasonRaw();
        if (event.stopPrice() != OrderCancelledDecoder.stopPriceNullValue()) {
            row.stopPrice = event.stopPrice();
        }
        row.stopWaiting();
        row.accountId = event.account();
        setHeldAsset(event.account(), event.instrumentId(), event.sideRaw(), event.available(), event.held());
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        final OrderRow row = batch.orders.change(event.orderId()).touch(sequence, time);
        row.price = event.newPrice();
        row.amendQuantity(event.newQuantity());
        if (event.priorityKept() != BooleanType.TRUE) {
            row.isAwake = true;
            row.awaitsBook |= event.instrumentSequence() != 0;
        }
        final long newStopPrice = event.newStopPrice();
        if (newStopPrice != OrderAmendedDecoder.newStopPriceNullValue()) {
            row.stopPrice = newStopPrice;
        }
        final OriginDecoder origin = event.origin();
        batch.amendments
                .row()
                .putLong(sequence)
                .putLong(event.orderId())
                .putLong(event.account())
                .putLong(event.oldPrice())
                .putLong(event.newPrice())
                .putLong(event.oldLeaves())
                .putLong(event.newLeaves())
                .putLong(event.newQuantity())
                .putLong(origin.actor())
                .putTime(time)
                .putUuid(origin.requestIdHigh(), origin.requestIdLow())
                .putBoolean(event.priorityKept() == BooleanType.TRUE)
                .putLongOrNull(newStopPrice, OrderAmendedDecoder.newStopPriceNullValue());
        setHeldAsset(event.account(), event.instrumentId(), event.sideRaw(), event.available(), event.held());
    }

    @Override
    public void onOrderTerms(final OrderTermsDecoder event) {
        final OrderRow row = batch.orders.change(event.orderId()).touch(sequence, time);
        if (!row.isNew) {
            throw new LedgerFault("Event " + sequence + " of the journal gives the terms of order " + event.orderId()
                    + ", which was not accepted in the same command: the journal is damaged.");
        }
        row.accepted = OrderSpecCodec.withSpecialTerms(row.accepted, event);
        if (event.stopPrice() != 0) {
            batch.firstPrices
                    .row()
                    .putLong(event.orderId())
                    .putLong(row.accepted.price())
                    .putLong(event.stopPrice());
        }
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder event) {
        final OrderRow row = batch.orders.change(event.orderId()).touch(sequence, time);
        row.stopPrice = event.stopPrice();
        row.price = event.price();
        row.triggeredAtNs = time;
        row.awaitsBook = true;
        row.accountId = event.account();
        batch.orders.onTriggered(row);
        setHeldAsset(event.account(), event.instrumentId(), event.sideRaw(), event.available(), event.held());
    }

    @Override
    public void onOrderReduced(final OrderReducedDecoder event) {
        batch.orders.change(event.orderId()).touch(sequence, time).reduce(event.quantity());
        batch.reductions
                .row()
                .putLong(sequence)
                .putLong(event.orderId())
                .putLong(event.account())
                .putLong(event.quantity())
                .putLong(event.leaves())
                .putTime(time)
                .putShort(event.reasonRaw());
        setHeldAsset(event.account(), event.instrumentId(), event.sideRaw(), event.available(), event.held());
    }

    @Override
    public void onOrderRefilled(final OrderRefilledDecoder event) {
        batch.orders.change(event.orderId()).touch(sequence, time);
    }

    @Override
    public void onOrderRested(final OrderRestedDecoder event) {
        batch.orders.change(event.orderId()).touch(sequence, time).stopWaiting();
    }

    /** A value from a newer schema decodes as SBE_UNKNOWN, which must not be stored in its place. */
    private void requireKnown(final boolean isKnown, final String field) {
        if (!isKnown) {
            throw new LedgerFault("Event " + sequence + " has a value for the " + field + " that this ledger adapter "
                    + "does not know. Nothing of it was written: start a newer version of the adapter, which "
                    + "continues from there.");
        }
    }

    private void setHeldAsset(
            final long account, final long instrumentId, final int side, final long available, final long held) {
        final StartPoint.Assets assets = instruments.of(instrumentId, sequence);
        final int asset = side == Side.BUY.value() ? assets.quote() : assets.base();
        batch.balances.set(account, asset, available, held, sequence);
    }
}
