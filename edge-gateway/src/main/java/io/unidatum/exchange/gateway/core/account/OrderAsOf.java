package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.account.Execution.Kind;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Reconstructs the past states of an order by applying stored steps to its initial state. Not thread safe. */
final class OrderAsOf {
    private final OrderRecord latest;
    private final long triggeredPrice;
    private long price;
    private long stopPrice;
    private long quantity;
    private long filled;
    private long notional;
    private long fee;
    private boolean isTriggered;
    private boolean isPending;

    /**
     * Starts from a row that holds the order's state before the first step.
     *
     * @param wasTriggered whether the order's trigger had fired by then.
     */
    OrderAsOf(final OrderRecord latest, final ResultSet row, final boolean wasTriggered) throws SQLException {
        this.latest = latest;
        // A trigger changes prices without an amendment, so later rows do not show what they were before it.
        final boolean awaitsTrigger = !wasTriggered && latest.state().triggeredNs() != 0;
        price = row.getLong(awaitsTrigger ? "waiting_price" : "begin_price");
        triggeredPrice = row.getLong("triggered_price");
        stopPrice = row.getLong("begin_stop_price");
        quantity = row.getLong("begin_quantity");
        filled = row.getLong("begin_filled");
        notional = row.getLong("begin_notional");
        fee = row.getLong("begin_fee");
        isTriggered = wasTriggered;
        isPending = latest.state().pending() || latest.list().isExit(latest.orderId()) && !row.getBoolean("was_woken");
    }

    /** Applies the next step and returns the resulting execution. */
    Execution apply(final OrderStep step) {
        final Kind kind = advance(step);
        final Fill fill = step instanceof OrderStep.Filled trade ? fill(trade) : null;
        final OrderSpec spec = latest.spec().toBuilder()
                .price(price)
                .stopPrice(stopPrice(step))
                .quantity(quantity)
                .build();
        return new Execution(kind, latest.at(spec, state(step)), fill, step.sequence(), step.timeNs());
    }

    /** A trailing stop moves without events until it fires or ends, and stays there. */
    private long stopPrice(final OrderStep step) {
        final OrderSpec last = latest.spec();
        final boolean hasStopped = isTriggered || step instanceof OrderStep.Ended;
        return hasStopped && last.type() == OrderType.TRAILING_STOP ? last.stopPrice() : stopPrice;
    }

    private Kind advance(final OrderStep step) {
        if (step instanceof OrderStep.Accepted) {
            return Kind.NEW;
        }
        if (step instanceof OrderStep.Filled trade) {
            filled += trade.quantity();
            notional += trade.notional();
            fee += trade.fee();
            return Kind.TRADE;
        }
        if (step instanceof OrderStep.Amended amendment) {
            final boolean activates = isPending && !amendment.priorityKept();
            isPending &= !activates;
            price = amendment.price();
            stopPrice = amendment.stopPrice() == 0 ? stopPrice : amendment.stopPrice();
            quantity = amendment.quantity();
            return activates ? Kind.TRIGGERED : Kind.REPLACED;
        }
        if (step instanceof OrderStep.Reduced reduction) {
            quantity -= reduction.quantity();
            return Kind.RESTATED;
        }
        if (step instanceof OrderStep.Triggered) {
            isTriggered = true;
            price = triggeredPrice;
            return Kind.TRIGGERED;
        }
        return latest.status() == OrderStatus.EXPIRED ? Kind.EXPIRED : Kind.CANCELLED;
    }

    private Fill fill(final OrderStep.Filled trade) {
        return new Fill(
                trade.tradeId(),
                trade.orderId(),
                latest.account(),
                latest.instrumentId(),
                latest.side(),
                trade.price(),
                trade.quantity(),
                trade.notional(),
                trade.fee(),
                trade.maker(),
                trade.auction(),
                trade.timeNs(),
                trade.sequence());
    }

    private OrderState state(final OrderStep step) {
        final OrderState.Builder state = OrderState.builder()
                .filledQuantity(filled)
                .filledNotional(notional)
                .fee(fee)
                .waiting(OrderTypes.isConditional(latest.type()) && !isTriggered)
                .triggeredNs(isTriggered ? latest.state().triggeredNs() : 0)
                .pending(isPending)
                .sequence(step.sequence())
                .updatedNs(step.timeNs());
        if (step instanceof OrderStep.Ended) {
            state.status(latest.status()).cancelReason(latest.cancelReason());
        } else {
            state.status(statusByFills()).leaves(quantity - filled);
        }
        return state.build();
    }

    private OrderStatus statusByFills() {
        if (filled == 0) {
            return OrderStatus.NEW;
        }
        return filled == quantity ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED;
    }
}
