package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Validates the combinations of orders in a list. In an OCO pair, the stop is always the second order. */
public final class OrderListRules {
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final ListTerms lists;

    public OrderListRules(final ExchangeState state) {
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
    }

    /** Whether an order can wait for an entry, which requires its full hold to be known in advance. */
    public boolean mayBePending(final int order) {
        return orders.type(order) != OrderType.TRAILING_STOP
                && terms.quoteAmount(order) == 0
                && orders.display(order) == 0
                && !orders.has(order, OrderFlag.REDUCE_ONLY);
    }

    /**
     * Whether an order can act as a take-profit: it waits for a better price, either in the book or as a conditional
     * order.
     */
    boolean takesProfit(final int order) {
        return OrderTypes.takesProfit(orders.type(order))
                || orders.isLimit(order) && orders.mayRest(order) && orders.display(order) == 0;
    }

    public boolean isPair(final int first, final int stop) {
        return takesProfit(first)
                && OrderTypes.stopsLoss(orders.type(stop))
                && orders.side(first) == orders.side(stop)
                && orders.quantityLots(first) == orders.quantityLots(stop);
    }

    /**
     * Whether an OCO pair's prices are valid: the first leg's price is more favourable than the stop's trigger, and the
     * stop stays funded.
     */
    public boolean areApart(final int first, final int stop) {
        return isBetter(first, level(first), terms.stopTicks(stop))
                && staysFunded(stop, orders.price(stop), orders.price(first));
    }

    /**
     * Whether the shared hold of a pair still covers a shrinking buy stop after its take-profit order has partly
     * filled. This requires the take-profit price to be below the stop's price. All other stops pass.
     */
    public boolean staysFunded(final int stop, final long ticks, final long takeProfitTicks) {
        return !orders.has(stop, OrderFlag.SHRINKING) || !orders.isBuy(stop) || ticks > takeProfitTicks;
    }

    /**
     * Whether the prices of a linked order can be amended. This is allowed for exits, and for both legs of a pair that
     * has a shrinking stop.
     */
    public boolean mayMove(final int order) {
        return lists.isExit(order)
                || orders.has(order, OrderFlag.SHRINKING)
                || terms.linked(order) != NO_ORDER && orders.has(terms.linked(order), OrderFlag.SHRINKING);
    }

    /** Checks the new prices of a tied order, in ticks, against its entry and its other leg. */
    public RejectReason checkMove(final int order, final long ticks, final long stopTicks) {
        final long level = orders.isConditional(order) ? stopTicks : ticks;
        final int entry = lists.openEntry(order);
        // An active stop-loss may pass its entry's price, to lock in a profit.
        final boolean isBoundByEntry = entry != NO_ORDER
                && lists.type(order) == ListType.BRACKET
                && (orders.has(order, OrderFlag.PENDING) || takesProfit(order));
        if (isBoundByEntry && !isExitOf(order, level, entry)) {
            return RejectReason.INVALID_EXIT;
        }

        final int other = terms.linked(order);
        if (other == NO_ORDER) {
            return RejectReason.NONE;
        }
        final boolean apart = terms.isSecondLeg(order)
                ? isBetter(order, level(other), level) && staysFunded(order, ticks, orders.price(other))
                : isBetter(order, level, level(other)) && staysFunded(other, orders.price(other), ticks);
        return apart ? RejectReason.NONE : RejectReason.INVALID_OCO;
    }

    /** Whether an order is a valid exit: opposite to the entry, and priced at a profit or, for a stop, at a loss. */
    public boolean isExitOf(final int exit, final int entry) {
        return isExitOf(exit, level(exit), entry);
    }

    private boolean isExitOf(final int exit, final long level, final int entry) {
        final long opened = orders.type(entry) == OrderType.MARKET
                ? orders.instrument(entry)
                        .book
                        .best(orders.side(entry).opposite())
                        .price()
                : level(entry);
        return orders.side(exit) != orders.side(entry)
                && (OrderTypes.stopsLoss(orders.type(exit))
                        ? isBetter(exit, opened, level)
                        : takesProfit(exit)
                                && isBetter(exit, level, opened)
                                && (orders.isMarket(entry) || isBetter(exit, level, orders.price(entry))));
    }

    /** The order's trigger price if it is conditional, otherwise its limit price, in ticks. */
    private long level(final int order) {
        return orders.isConditional(order) ? terms.stopTicks(order) : orders.price(order);
    }

    private boolean isBetter(final int order, final long ticks, final long than) {
        return orders.isBuy(order) ? ticks < than : ticks > than;
    }
}
