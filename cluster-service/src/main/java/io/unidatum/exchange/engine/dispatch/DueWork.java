package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.base.Timed;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.DeadManTimer;
import io.unidatum.exchange.engine.state.accounts.FirmVolume;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.engine.state.trading.DeadlineHeap;
import io.unidatum.exchange.engine.state.trading.Deadlines;
import io.unidatum.exchange.engine.state.trading.Expiries;
import io.unidatum.exchange.engine.state.trading.Instrument;

/**
 * Runs all scheduled actions that are due. Orders expire first, so that an expired order cannot trade. They are
 * followed by dead-man timers, connection grace periods, instrument status changes and fee tier reviews.
 *
 * <p>Any number of customers' timers can be due together, as after the loss of a gateway. From encoding version 12 on,
 * one run therefore stops firing a kind of timer after a slice of work. Only the cluster's timer continues with the
 * rest, whose orders are overdue meanwhile.
 */
public final class DueWork {
    /** The action to run when an item's deadline is reached. */
    @FunctionalInterface
    public interface Action<T> {
        /** Called after the due item has been removed from its heap. */
        void onDue(T item, long now);
    }

    private final ExchangeState state;
    private final Deadlines deadlines;
    private final SnapshotBarrier barrier;
    private final Action<Expiries> orderExpiry;
    private final Action<DeadManTimer> deadManTimer;
    private final Action<WatchedConnection> connectionGrace;
    private final Action<Instrument> instrumentStatus;
    private final Action<FirmVolume> tierReview;

    public DueWork(
            final ExchangeState state,
            final Action<Expiries> orderExpiry,
            final Action<DeadManTimer> deadManTimer,
            final Action<WatchedConnection> connectionGrace,
            final Action<Instrument> instrumentStatus,
            final Action<FirmVolume> tierReview) {
        this.state = state;
        this.deadlines = state.deadlines;
        this.barrier = state.barrier;
        this.orderExpiry = orderExpiry;
        this.deadManTimer = deadManTimer;
        this.connectionGrace = connectionGrace;
        this.instrumentStatus = instrumentStatus;
        this.tierReview = tierReview;
    }

    /**
     * Runs the due actions.
     *
     * @param backlogUntil customers' timers are left alone if one of their kind was already due at this time.
     */
    public void apply(final long now, final long backlogUntil) {
        do {
            apply(deadlines.expiries, orderExpiry, now);
            applySlice(deadlines.deadManTimers, deadManTimer, now, backlogUntil);
            applySlice(deadlines.connections, connectionGrace, now, backlogUntil);
            apply(deadlines.instruments, instrumentStatus, now);
            apply(deadlines.reviews, tierReview, now);
        } while (deadlines.next() <= now && !state.tradesAroundOverdueOrders());
    }

    /** Fires an account's overdue timers, so that its next command can neither revive them nor fall victim to them. */
    void applyTo(final int account, final long now) {
        if (state.overdue.hasDueFirmTimer(account)) {
            fire(deadlines.deadManTimers, deadManTimer, state.deadManTimers.of(state.accounts.master(account)), now);
        }
        if (state.overdue.hasDueTimer(account)) {
            fire(deadlines.deadManTimers, deadManTimer, state.deadManTimers.of(account), now);
        }
        WatchedConnection connection = state.details.firstConnection(account);
        while (connection != null) {
            final WatchedConnection next = connection.next();
            if (state.overdue.isDue(connection)) {
                fire(deadlines.connections, connectionGrace, connection, now);
            }
            connection = next;
        }
    }

    private <T extends Timed> void apply(final DeadlineHeap<T> heap, final Action<T> action, final long now) {
        while (heap.size() != 0 && heap.firstTime() <= now) {
            fireFirst(heap, action, now);
        }
    }

    /** A timer is never split, and counts as one unit of work besides the orders that it cancels. */
    private <T extends Timed> void applySlice(
            final DeadlineHeap<T> heap, final Action<T> action, final long now, final long backlogUntil) {
        if (!state.tradesAroundOverdueOrders()) {
            apply(heap, action, now);
            return;
        }
        int room = heap.firstTime() <= backlogUntil ? 0 : state.purges.sliceSize();
        while (room > 0 && heap.size() != 0 && heap.firstTime() <= now) {
            final int openBefore = state.openOrders.size();
            fireFirst(heap, action, now);
            room -= 1 + openBefore - state.openOrders.size();
        }
    }

    private <T extends Timed> void fireFirst(final DeadlineHeap<T> heap, final Action<T> action, final long now) {
        barrier.preserveTimed(heap.first());
        action.onDue(heap.takeDue(now), now);
    }

    private <T extends Timed> void fire(
            final DeadlineHeap<T> heap, final Action<T> action, final T item, final long now) {
        barrier.preserveTimed(item);
        heap.remove(item);
        action.onDue(item, now);
    }
}
