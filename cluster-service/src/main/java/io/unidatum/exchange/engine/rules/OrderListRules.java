package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Validates the combinations of orders in a list. In an OCO pair, the stop is always the second order. */
public final class OrderListRules {
    private OrderListRules() {}

    /** Whether an order can wait for an entry, which requires its full hold to be known in advance. */
    public static boolean mayBePending(final EngineOrder order) {
        return order.type() != OrderType.TRAILING_STOP
                && order.quoteAmount == 0
                && order.display() == 0
                && !order.has(OrderFlag.REDUCE_ONLY);
    }

    /**
     * Whether an order can act as a take-profit: it waits for a better price, either in the book or as a conditional
     * order.
     */
    static boolean takesProfit(final EngineOrder order) {
        return OrderTypes.takesProfit(order.type()) || order.isLimit() && order.mayRest && order.display() == 0;
    }

    public static boolean isPair(final EngineOrder first, final EngineOrder stop) {
        return takesProfit(first)
                && OrderTypes.stopsLoss(stop.type())
                && first.side() == stop.side()
                && first.quantityLots == stop.quantityLots;
    }

    /**
     * Whether an OCO pair's prices are valid: the first leg's price is more favourable than the stop's trigger, and the
     * stop stays funded.
     */
    public static boolean areApart(final EngineOrder first, final EngineOrder stop) {
        return isBetter(first, level(first), stop.stopTicks) && staysFunded(stop, stop.price(), first.price());
    }

    /**
     * Whether the shared hold of a pair still covers a persistent buy stop after its take-profit order has partly
     * filled. This requires the take-profit price to be below the stop's price. All other stops pass.
     */
    public static boolean staysFunded(final EngineOrder stop, final long ticks, final long takeProfitTicks) {
        return !stop.has(OrderFlag.PERSISTENT) || !stop.isBuy() || ticks > takeProfitTicks;
    }

    /**
     * Whether the prices of a linked order can be amended. This is allowed for exits, and for both legs of a pair that
     * has a persistent stop.
     */
    public static boolean mayMove(final EngineOrder order) {
        return order.isExit()
                || order.has(OrderFlag.PERSISTENT)
                || order.linked != null && order.linked.has(OrderFlag.PERSISTENT);
    }

    /** Checks the new prices of a tied order, in ticks, against its entry and its other leg. */
    public static RejectReason checkMove(final EngineOrder order, final long ticks, final long stopTicks) {
        final long level = order.isConditional() ? stopTicks : ticks;
        final EngineOrder entry = order.openEntry();
        // An active stop-loss may pass its entry's price, to lock in a profit.
        final boolean isBoundByEntry = entry != null
                && order.list.type == ListType.BRACKET
                && (order.has(OrderFlag.PENDING) || takesProfit(order));
        if (isBoundByEntry && !isExitOf(order, level, entry)) {
            return RejectReason.INVALID_EXIT;
        }

        final EngineOrder other = order.linked;
        if (other == null) {
            return RejectReason.NONE;
        }
        final boolean apart = order.isSecondLeg()
                ? isBetter(order, level(other), level) && staysFunded(order, ticks, other.price())
                : isBetter(order, level, level(other)) && staysFunded(other, other.price(), ticks);
        return apart ? RejectReason.NONE : RejectReason.INVALID_OCO;
    }

    /** Whether an order is a valid exit: opposite to the entry, and priced at a profit or, for a stop, at a loss. */
    public static boolean isExitOf(final EngineOrder exit, final EngineOrder entry) {
        return isExitOf(exit, level(exit), entry);
    }

    private static boolean isExitOf(final EngineOrder exit, final long level, final EngineOrder entry) {
        final long opened = entry.type() == OrderType.MARKET
                ? entry.instrument.book.best(entry.side().opposite()).price()
                : level(entry);
        return exit.side() != entry.side()
                && (OrderTypes.stopsLoss(exit.type())
                        ? isBetter(exit, opened, level)
                        : takesProfit(exit)
                                && isBetter(exit, level, opened)
                                && (entry.isMarket() || isBetter(exit, level, entry.price())));
    }

    /** The order's trigger price if it is conditional, otherwise its limit price, in ticks. */
    private static long level(final EngineOrder order) {
        return order.isConditional() ? order.stopTicks : order.price();
    }

    private static boolean isBetter(final EngineOrder order, final long ticks, final long than) {
        return order.isBuy() ? ticks < than : ticks > than;
    }
}
