package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import java.util.BitSet;

/** Copies each order that was open when a snapshot began exactly once, with a sort key that preserves its priority. */
final class OrderCapture implements SnapshotCapture.Scan {
    /** The groups of an instrument's orders, in the order of {@link OrderSnapshotWriter}. */
    private enum Group {
        BIDS,
        ASKS,
        WAITING,
        TRIGGERED,
        STANDBY,
        PENDING
    }

    private final ExchangeState state;
    private final SnapshotOutput output;
    private final SnapshotKey key;
    private final SnapshotTotals totals;
    private final AccountCapture accounts;
    private final OrderSnapshotWriter orders;
    private final SpendingSnapshot spending;
    private final BitSet copied;
    private final int end;
    private final long firstNewId;
    private int next;

    OrderCapture(
            final ExchangeState state,
            final SnapshotOutput output,
            final SnapshotKey key,
            final SnapshotTotals totals,
            final AccountCapture accounts) {
        this.output = output;
        this.key = key;
        this.totals = totals;
        this.accounts = accounts;
        this.state = state;
        orders = new OrderSnapshotWriter(state, output);
        spending = new SpendingSnapshot(state);
        next = state.orders.firstRecord();
        end = state.orders.endRecord();
        copied = new BitSet(OrderRecords.number(end));
        firstNewId = state.nextOrderId();
    }

    @Override
    public boolean step() {
        if (next == end) {
            return false;
        }
        if (state.orders.holdsOpenOrder(next)) {
            preserve(next);
        }
        next = state.orders.recordAfter(next);
        return true;
    }

    /** Preserves an order and everything that changes with it: its account, and up to two linked orders. */
    void preserve(final int order) {
        if (order == NO_ORDER
                || !state.orders.isOpen(order)
                || state.orders.id(order) >= firstNewId
                || copied.get(OrderRecords.number(order))) {
            return;
        }
        copied.set(OrderRecords.number(order));
        // The order's location is null only if a barrier call is missing. Skip the order in that case, so that the
        // snapshot fails its totals check and the running command is unaffected.
        if (state.terms.place(order) != null) {
            copy(order);
        }
        accounts.preserve(state.orders.account(order));
        preserve(state.terms.linked(order));
        if (state.lists.contains(order)) {
            preserve(state.lists.entry(order));
            preserve(state.lists.exit(order));
        }
    }

    private void copy(final int order) {
        switch (state.terms.place(order)) {
            case BOOK -> {
                final long rank = state.orders.isBuy(order) ? -state.orders.price(order) : state.orders.price(order);
                setKey(order, state.orders.isBuy(order) ? Group.BIDS : Group.ASKS, rank, state.orders.priority(order));
            }
            case WAITING -> setKey(order, Group.WAITING, 0, state.orders.id(order));
            case TRIGGERED -> setKey(order, Group.TRIGGERED, 0, state.orders.priority(order));
            case STANDBY -> setKey(order, Group.STANDBY, 0, state.orders.id(order));
            default -> setKey(order, Group.PENDING, 0, state.orders.id(order));
        }
        orders.order(order);
        totals.onOrder(order);

        key.set(state.accounts.id(state.orders.account(order)), state.orders.id(order));
        if (state.funds.spendingLimit(order) != null) {
            spending.writeOrder(output, order);
        }
        if (state.lists.contains(order)) {
            ListSnapshot.write(state, output, order);
        }
    }

    private void setKey(final int order, final Group group, final long rank, final long place) {
        key.set(state.orders.instrument(order).id, group.ordinal(), rank, place);
    }
}
