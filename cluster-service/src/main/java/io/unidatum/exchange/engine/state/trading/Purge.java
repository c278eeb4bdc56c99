package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.IdHeap;

/**
 * The unfinished removal of an instrument's orders: those that have expired, and those on the sides that an operator's
 * mass cancel covers. While a side is covered, the instrument accepts no orders and does not trade. Every open order on
 * that side is therefore still to be cancelled, and the sides are all that a snapshot needs. Expired orders close the
 * instrument only in encoding version 11; later, it trades around them as {@code OverdueOrders}.
 */
public final class Purge {
    public final Instrument instrument;

    /** The ids of the buy orders to cancel, some of which may have closed since; null if the side is not covered. */
    private IdHeap buys;

    private IdHeap sells;

    Purge(final Instrument instrument) {
        this.instrument = instrument;
    }

    public boolean covers(final boolean isBuy) {
        return (isBuy ? buys : sells) != null;
    }

    public boolean coversAnySide() {
        return buys != null || sells != null;
    }

    /** Covers a side, given the ids of all its open orders. */
    public void cover(final boolean isBuy, final IdHeap ids) {
        if (isBuy) {
            buys = ids;
        } else {
            sells = ids;
        }
    }

    /** Returns the open order with the lowest id on the covered sides, or NO_ORDER if none is left. */
    public int firstCovered(final OrderRecords orders, final OpenOrders openOrders) {
        final int buy = firstOpen(buys, openOrders);
        final int sell = firstOpen(sells, openOrders);
        return buy == NO_ORDER || sell != NO_ORDER && orders.id(sell) < orders.id(buy) ? sell : buy;
    }

    /** Closed orders must not count towards a slice, because a node that has loaded a snapshot lacks their ids. */
    private static int firstOpen(final IdHeap ids, final OpenOrders openOrders) {
        while (ids != null && !ids.isEmpty()) {
            final int order = openOrders.get(ids.first());
            if (order != NO_ORDER) {
                return order;
            }
            ids.removeFirst();
        }
        return NO_ORDER;
    }
}
