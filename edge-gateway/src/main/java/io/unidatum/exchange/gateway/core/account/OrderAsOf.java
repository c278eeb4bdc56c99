package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.account.Execution.Kind;
import io.unidatum.exchange.gateway.core.account.OrderSteps.Step;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderDetails;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.OrderState;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Reconstructs the past states of an order by applying stored steps to its initial state. Not thread safe. */
final class OrderAsOf {
    private final OrderRecord latest;
    private long price;
    private long quantity;
    private long filled;
    private long notional;
    private long fee;
    /**
     * True from acceptance until the trigger step. Timestamps cannot separate the two if an order triggers on arrival.
     */
    private boolean isNew;

    private boolean isPending;

    /** Starts from a row that holds the order's state before the first step. */
    OrderAsOf(final OrderRecord latest, final ResultSet row) throws SQLException {
        this.latest = latest;
        price = row.getLong("begin_price");
        quantity = row.getLong("begin_quantity");
        filled = row.getLong("begin_filled");
        notional = row.getLong("begin_notional");
        fee = row.getLong("begin_fee");
        isPending =
                latest.details().pending() || latest.list().isExit(latest.orderId()) && !row.getBoolean("was_woken");
    }

    /** Applies the next step and returns the resulting execution. */
    Execution apply(final Step step) {
        Fill fill = null;
        final Kind kind;
        switch (step.kind()) {
            case 1 -> {
                kind = Kind.NEW;
                isNew = true;
            }
            case 2, 3 -> {
                kind = Kind.TRADE;
                filled += step.quantity();
                notional += step.notional();
                fee += step.fee();
                fill = new Fill(
                        step.tradeId(),
                        step.orderId(),
                        latest.account(),
                        latest.instrumentId(),
                        latest.side(),
                        step.price(),
                        step.quantity(),
                        step.notional(),
                        step.fee(),
                        step.isMaker(),
                        step.flag(),
                        step.timeNs(),
                        step.sequence());
            }
            case 4 -> {
                kind = isPending && !step.flag() ? Kind.TRIGGERED : Kind.REPLACED;
                isPending &= step.flag();
                price = step.price();
                quantity = step.quantity();
            }
            case 5 -> {
                kind = Kind.RESTATED;
                quantity -= step.quantity();
            }
            default -> {
                if (step.flag()) {
                    kind = Kind.TRIGGERED;
                    isNew = false;
                    price = latest.price();
                } else {
                    kind = latest.status() == OrderStatus.EXPIRED ? Kind.EXPIRED : Kind.CANCELLED;
                }
            }
        }
        final boolean hasEnded = kind == Kind.EXPIRED || kind == Kind.CANCELLED;
        return new Execution(kind, record(step, hasEnded), fill, step.sequence(), step.timeNs());
    }

    private OrderRecord record(final Step step, final boolean hasEnded) {
        final OrderStatus status;
        if (hasEnded) {
            status = latest.status();
        } else if (filled == 0) {
            status = OrderStatus.NEW;
        } else {
            status = filled == quantity ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED;
        }
        return latest.at(new OrderState(
                details(step.timeNs()),
                price,
                quantity,
                hasEnded ? 0 : quantity - filled,
                filled,
                notional,
                fee,
                status,
                hasEnded ? latest.cancelReason() : CancelReason.NULL_VAL,
                step.sequence(),
                step.timeNs()));
    }

    private OrderDetails details(final long timeNs) {
        final OrderDetails details = latest.details();
        final boolean wasTriggered = !isNew && details.triggeredNs() != 0 && details.triggeredNs() <= timeNs;
        return new OrderDetails(
                details.prevention(),
                details.postOnly(),
                details.reduceOnly(),
                details.massQuote(),
                details.terms(),
                OrderTypes.isConditional(latest.type()) && !wasTriggered,
                wasTriggered ? details.triggeredNs() : 0,
                isPending,
                details.exitOptions());
    }
}
