package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.OrderPool;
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

    private final OrderPool pool;
    private final SnapshotOutput output;
    private final SnapshotKey key;
    private final SnapshotTotals totals;
    private final AccountCapture accounts;
    private final OrderSnapshotWriter orders;
    private final SpendingSnapshot spending;
    private final BitSet copied;
    private final int count;
    private final long firstNewId;
    private int nextNumber;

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
        pool = state.orderPool;
        orders = new OrderSnapshotWriter(output);
        spending = new SpendingSnapshot(state);
        count = pool.count();
        copied = new BitSet(count);
        firstNewId = state.nextOrderId;
    }

    @Override
    public boolean step() {
        if (nextNumber == count) {
            return false;
        }
        preserve(pool.get(nextNumber++));
        return true;
    }

    /** Preserves an order and everything that changes with it: its account, and up to two linked orders. */
    void preserve(final EngineOrder order) {
        if (order == null || !order.registered || order.id >= firstNewId || copied.get(order.number)) {
            return;
        }
        copied.set(order.number);
        // The order's location is null only if a barrier call is missing. Skip the order in that case, so that the
        // snapshot fails its totals check and the running command is unaffected.
        if (order.place() != null) {
            copy(order);
        }
        accounts.preserve(order.account);
        preserve(order.linked);
        if (order.list != null) {
            preserve(order.list.entry);
            preserve(order.list.exit);
        }
    }

    private void copy(final EngineOrder order) {
        switch (order.place()) {
            case BOOK -> {
                final long rank = order.isBuy() ? -order.price() : order.price();
                setKey(order, order.isBuy() ? Group.BIDS : Group.ASKS, rank, order.priority);
            }
            case WAITING -> setKey(order, Group.WAITING, 0, order.id);
            case TRIGGERED -> setKey(order, Group.TRIGGERED, 0, order.priority);
            case STANDBY -> setKey(order, Group.STANDBY, 0, order.id);
            default -> setKey(order, Group.PENDING, 0, order.id);
        }
        orders.order(order);
        totals.onOrder(order);

        key.set(order.account.id, order.id);
        if (order.spendingLimit != null) {
            spending.writeOrder(output, order);
        }
        if (order.list != null) {
            ListSnapshot.write(output, order);
        }
    }

    private void setKey(final EngineOrder order, final Group group, final long rank, final long place) {
        key.set(order.instrument.id, group.ordinal(), rank, place);
    }
}
