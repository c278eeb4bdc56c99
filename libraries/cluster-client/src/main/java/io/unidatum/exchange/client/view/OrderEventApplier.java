package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderSpecCodec;
import io.unidatum.exchange.protocol.TrailingRules;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.OrderAcceptedDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.OrderReducedDecoder;
import io.unidatum.exchange.sbe.event.OrderTermsDecoder;
import io.unidatum.exchange.sbe.event.OrderTriggeredDecoder;

/**
 * Applies order events other than fills to the view. Rest and refill events carry only the displayed quantity, so the
 * open quantity is derived from acceptance, fills, reductions and amendments.
 */
final class OrderEventApplier {
    private final ViewChanges changes;
    private final ViewState state;

    OrderEventApplier(final ViewChanges changes) {
        this.changes = changes;
        this.state = changes.state;
    }

    void onAccepted(final OrderAcceptedDecoder accepted) {
        final OrderView order = new OrderView(
                accepted.orderId(),
                accepted.account(),
                (int) accepted.instrumentId(),
                accepted.side(),
                accepted.orderType(),
                accepted.timeInForce(),
                accepted.clientOrderId(),
                changes.time,
                changes.sequence);
        order.flags(accepted.selfTradePrevention(), accepted.flags());
        order.terms(accepted.price(), accepted.quantity(), accepted.quantity());
        charge(order, accepted.origin().actor());
        state.open(order);
        changes.listener.onOrder(order);
        changes.setHeldAsset(
                order.account(), order.instrumentId(), order.side(), accepted.available(), accepted.held());
    }

    void onDisplayed(final long orderId) {
        final OrderView order = state.orders.get(orderId);
        if (order != null) {
            order.touched(changes.time, changes.sequence);
            changes.listener.onRested(order);
        }
    }

    void onTerms(final OrderTermsDecoder terms) {
        final OrderView order = state.orders.get(terms.orderId());
        if (order != null) {
            order.specialTerms(OrderSpecCodec.withSpecialTerms(OrderSpec.NONE, terms));
            if (order.specialTerms().list().isExit(order.orderId())) {
                // An exit order that spends the proceeds of its entry order is exempt from spending limits. Events do
                // not show which exits are exempt, so treat the charged API key as unknown.
                order.chargedKey(0);
            }
            if (order.orderType() == OrderType.TRAILING_STOP) {
                startTrailing(order);
            }
            touched(order);
        }
    }

    private void startTrailing(final OrderView order) {
        final InstrumentView instrument = state.instruments.get(order.instrumentId());
        if (instrument == null) {
            return;
        }
        final long tickSize = instrument.tickSize();
        final long peakTicks = TrailingRules.firstPeak(order.side() == Side.BUY, instrument.lastPrice(), tickSize);
        state.trailing.add(instrument, order, peakTicks * tickSize);
    }

    void onCancelled(final OrderCancelledDecoder cancelled) {
        final OrderView order = state.orders.get(cancelled.orderId());
        if (order != null) {
            order.cancel(cancelled.status(), cancelled.reason());
            if (cancelled.stopPrice() != OrderCancelledDecoder.stopPriceNullValue()) {
                order.stopPrice(cancelled.stopPrice());
            }
            order.touched(changes.time, changes.sequence);
            state.close(order);
            changes.listener.onOrder(order);
        }
        changes.setHeldAsset(
                cancelled.account(),
                cancelled.instrumentId(),
                cancelled.side(),
                cancelled.available(),
                cancelled.held());
    }

    void onAmended(final OrderAmendedDecoder amended) {
        final OrderView order = state.orders.get(amended.orderId());
        if (order != null) {
            final boolean keepsPriority = amended.priorityKept() == BooleanType.TRUE;
            if (!keepsPriority) {
                chargeAmended(order, amended);
            }
            if (order.isPending() && !keepsPriority) {
                order.wake(changes.sequence);
            }
            order.terms(amended.newPrice(), amended.newQuantity(), amended.newLeaves());
            if (amended.newStopPrice() != OrderAmendedDecoder.newStopPriceNullValue()) {
                amendStopPrice(order, amended.newStopPrice());
            }
            touched(order);
        }
        changes.setHeldAsset(
                amended.account(), amended.instrumentId(), amended.side(), amended.available(), amended.held());
    }

    private void amendStopPrice(final OrderView order, final long stopPrice) {
        if (order.orderType() == OrderType.TRAILING_STOP
                && stopPrice != order.specialTerms().stopPrice()) {
            // The state machine has already moved the trigger, so the execution before this event is over.
            state.trailing.endExecution();
        }
        order.stopPrice(stopPrice);
    }

    void onTriggered(final OrderTriggeredDecoder triggered) {
        final OrderView order = state.orders.get(triggered.orderId());
        if (order != null) {
            state.trailing.remove(order);
            order.trigger(triggered.stopPrice(), triggered.price(), changes.time);
            touched(order);
        }
        changes.setHeldAsset(
                triggered.account(),
                triggered.instrumentId(),
                triggered.side(),
                triggered.available(),
                triggered.held());
    }

    void onReduced(final OrderReducedDecoder reduced) {
        final OrderView order = state.orders.get(reduced.orderId());
        if (order != null) {
            order.terms(order.price(), order.quantity() - reduced.quantity(), reduced.leaves());
            order.touched(changes.time, changes.sequence);
            changes.listener.onReduced(order, reduced.quantity());
            changes.listener.onOrder(order);
        }
        changes.setHeldAsset(
                reduced.account(), reduced.instrumentId(), reduced.side(), reduced.available(), reduced.held());
    }

    private void chargeAmended(final OrderView order, final OrderAmendedDecoder amended) {
        final boolean goesOnStandby = amended.instrumentSequence() != 0
                && amended.newPrice() == amended.oldPrice()
                && amended.newLeaves() == amended.oldLeaves();
        if (goesOnStandby || order.specialTerms().list().isExit(order.orderId())) {
            return;
        }
        charge(order, amended.origin().actor());
        final OrderView otherLeg = state.orders.get(order.specialTerms().linkedOrderId());
        if (otherLeg != null && otherLeg.isOpen()) {
            charge(otherLeg, amended.origin().actor());
        }
    }

    /** As in the state machine, a key's limits apply only to the orders of the account that owns the key. */
    private void charge(final OrderView order, final long apiKeyId) {
        final ApiKeyView limited = state.spending.containsKey(apiKeyId) ? state.apiKeys.get(apiKeyId) : null;
        order.chargedKey(limited != null && limited.account() == order.account() ? apiKeyId : 0);
    }

    private void touched(final OrderView order) {
        order.touched(changes.time, changes.sequence);
        changes.listener.onOrder(order);
    }
}
