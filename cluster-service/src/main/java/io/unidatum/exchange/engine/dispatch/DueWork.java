package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.DeadlineHeap;
import io.unidatum.exchange.engine.state.Deadlines;
import io.unidatum.exchange.engine.state.Expiries;
import io.unidatum.exchange.engine.state.FirmVolume;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.SnapshotBarrier;
import io.unidatum.exchange.engine.state.Timed;
import io.unidatum.exchange.engine.state.WatchedConnection;

/**
 * Runs all scheduled actions that are due. Orders expire first, so that an expired order cannot trade. They are
 * followed by dead-man timers, connection grace periods, instrument status changes and fee tier reviews.
 */
public final class DueWork {
    /** The action to run when an item's deadline is reached. */
    @FunctionalInterface
    public interface Action<T> {
        /** Called after the due item has been removed from its heap. */
        void onDue(T item, long now);
    }

    private final Deadlines deadlines;
    private final SnapshotBarrier barrier;
    private final Action<Expiries> orderExpiry;
    private final Action<Account> deadManTimer;
    private final Action<WatchedConnection> connectionGrace;
    private final Action<Instrument> instrumentStatus;
    private final Action<FirmVolume> tierReview;

    public DueWork(
            final Deadlines deadlines,
            final SnapshotBarrier barrier,
            final Action<Expiries> orderExpiry,
            final Action<Account> deadManTimer,
            final Action<WatchedConnection> connectionGrace,
            final Action<Instrument> instrumentStatus,
            final Action<FirmVolume> tierReview) {
        this.deadlines = deadlines;
        this.barrier = barrier;
        this.orderExpiry = orderExpiry;
        this.deadManTimer = deadManTimer;
        this.connectionGrace = connectionGrace;
        this.instrumentStatus = instrumentStatus;
        this.tierReview = tierReview;
    }

    public void apply(final long now) {
        while (deadlines.next() <= now) {
            apply(deadlines.expiries, orderExpiry, now);
            apply(deadlines.deadManTimers, deadManTimer, now);
            apply(deadlines.connections, connectionGrace, now);
            apply(deadlines.instruments, instrumentStatus, now);
            apply(deadlines.reviews, tierReview, now);
        }
    }

    private <T extends Timed> void apply(final DeadlineHeap<T> heap, final Action<T> action, final long now) {
        while (heap.size() != 0 && heap.firstTime() <= now) {
            barrier.preserveTimed(heap.first());
            action.onDue(heap.takeDue(now), now);
        }
    }
}
