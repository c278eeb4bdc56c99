package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;
import static io.unidatum.exchange.engine.state.trading.SpecialTermRecords.NO_INDEX;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.matching.Exits;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.matching.StopLosses;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.sbe.common.CancelReason;

/**
 * Describes the orders that a cancellation would close and the funds that it would release. This allows a replacement
 * order to be validated as if the cancellation had happened, without changing the state. It is empty if no order is
 * being replaced.
 */
final class ReplacedOrders {
    /** A cancellation closes at most an entry order and its two exits. */
    private static final int MAX_ORDERS = 3;

    private final OrderRecords orders;
    private final OrderExtras extras;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final OrderFunds funds;
    private final int[] members = new int[MAX_ORDERS];
    private int count;

    /** An order of the same list that stays open but changes its hold; NO_ORDER if there is none. */
    private int survivor;

    private long releasedBySurvivor;

    /**
     * The lots of the surviving stop that begin to count against position limits. Until the cancellation, the pair is
     * counted through its take-profit leg.
     */
    private long countedBySurvivor;

    ReplacedOrders(final ExchangeState state) {
        this.orders = state.orders;
        this.extras = state.extras;
        this.terms = state.terms;
        this.lists = state.lists;
        this.funds = state.funds;
    }

    /**
     * Computes the effect that {@link OrderExecution#cancel} and {@link Exits#catchUp} would have if the owner
     * cancelled the order.
     */
    void ifCancelled(final int order, final StopLosses stopLosses) {
        count = 0;
        survivor = NO_ORDER;
        countedBySurvivor = 0;
        if (terms.linked(order) != NO_ORDER && stopLosses.outlivesCancel(terms.linked(order), CancelReason.USER)) {
            // The stop stays open and keeps the part of the pair's hold that it needs.
            members[count++] = order;
            survivor = terms.linked(order);
            releasedBySurvivor = -funds.holdWith(survivor, !lists.contains(order) ? 0 : lists.promisedLots(order));
            countedBySurvivor = orders.leaves(survivor);
            return;
        }
        addWithOtherLeg(order);
        final int holder = terms.holder(order);
        if (!lists.contains(holder)) {
            return;
        }
        if (lists.entry(holder) != NO_ORDER) {
            members[count++] = lists.entry(holder);
        } else if (lists.exit(holder) != NO_ORDER && orders.has(lists.exit(holder), OrderFlag.PENDING)) {
            addWithOtherLeg(lists.exit(holder));
        } else if (lists.exit(holder) != NO_ORDER) {
            survivor = lists.exit(holder);
            releasedBySurvivor = orders.hold(survivor) - funds.holdWith(survivor, 0);
        }
    }

    int count() {
        return count;
    }

    boolean contains(final int order) {
        for (int i = 0; i < count; i++) {
            if (members[i] == order) {
                return true;
            }
        }
        return false;
    }

    /** The amount of an asset that the cancellation would release. */
    long released(final Asset asset) {
        long sum = survivor != NO_ORDER && orders.heldAsset(survivor) == asset ? releasedBySurvivor : 0;
        for (int i = 0; i < count; i++) {
            sum += orders.heldAsset(members[i]) == asset ? orders.hold(members[i]) : 0;
        }
        return sum;
    }

    /** The amount of a spending limit that the cancellation would release. */
    long released(final KeySpendingLimit spendingLimit) {
        long sum = survivor != NO_ORDER && funds.spendingLimit(survivor) == spendingLimit ? releasedBySurvivor : 0;
        for (int i = 0; i < count; i++) {
            sum += funds.spendingLimit(members[i]) == spendingLimit ? orders.hold(members[i]) : 0;
        }
        return sum;
    }

    /** Returns the lots on one side that would stop counting against position limits after the cancellation. */
    long countedLots(final BookSide side) {
        long sum = survivor != NO_ORDER && orders.side(survivor) == side ? -countedBySurvivor : 0;
        for (int i = 0; i < count; i++) {
            sum += orders.side(members[i]) == side ? extras.countedLots(members[i]) : 0;
        }
        return sum;
    }

    /**
     * Returns the lots on one side that the cancellation would remove, whether they are resting or could rest later.
     */
    long lotsToRest(final BookSide side) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += orders.side(members[i]) == side && orders.mayRest(members[i]) ? orders.leaves(members[i]) : 0;
        }
        return sum;
    }

    boolean hasTrailingStop() {
        for (int i = 0; i < count; i++) {
            if (terms.trailingIndex(members[i]) != NO_INDEX) {
                return true;
            }
        }
        return false;
    }

    /** The best opposite level for a new order, ignoring the replaced orders; null if there is none. */
    PriceLevel bestFor(final int taker) {
        final BookSide side = orders.side(taker).opposite();
        PriceLevel level = orders.instrument(taker).book.best(side);
        while (count != 0 && level != null && containsAll(level)) {
            level = orders.instrument(taker).book.worse(side, level);
        }
        return level;
    }

    private boolean containsAll(final PriceLevel level) {
        int order = level.firstIndex();
        while (order != NO_ORDER && contains(order)) {
            order = orders.next(order);
        }
        return order == NO_ORDER;
    }

    private void addWithOtherLeg(final int order) {
        members[count++] = order;
        if (terms.linked(order) != NO_ORDER) {
            members[count++] = terms.linked(order);
        }
    }
}
