package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.state.accounts.DeadManTimer;
import io.unidatum.exchange.engine.state.accounts.FirmVolume;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;

/**
 * All scheduled actions of the exchange, ordered by deadline. The heaps are derived from the state and are not stored
 * in snapshots: restoring an order, account or instrument schedules its deadline again.
 */
public final class Deadlines {
    /** The sentinel for no deadline. */
    public static final long NEVER = Long.MAX_VALUE;

    public final DeadlineHeap<Expiries> expiries = new DeadlineHeap<>(this::refresh);
    public final DeadlineHeap<DeadManTimer> deadManTimers = new DeadlineHeap<>(this::refresh);
    public final DeadlineHeap<WatchedConnection> connections = new DeadlineHeap<>(this::refresh);
    public final DeadlineHeap<Instrument> instruments = new DeadlineHeap<>(this::refresh);
    public final DeadlineHeap<FirmVolume> reviews = new DeadlineHeap<>(this::refresh);

    private long next = NEVER;

    /** The cluster time, in ns, of the earliest deadline of all; {@link #NEVER} if nothing is due. */
    public long next() {
        return next;
    }

    /** Whether any dead-man timer or connection grace period is running. */
    public boolean awaitsClients() {
        return deadManTimers.size() + connections.size() != 0;
    }

    /** Schedules the expiry of an order that has an expiry time. */
    public void addExpiry(final Instrument instrument, final int order) {
        instrument.expiries.add(order);
        if (instrument.expiries.first() == order) {
            scheduleExpiries(instrument);
        }
    }

    /** Removes an order's expiry if it is scheduled. */
    public void removeExpiry(final Instrument instrument, final int order) {
        final boolean wasFirst = instrument.expiries.first() == order;
        instrument.expiries.remove(order);
        if (wasFirst) {
            scheduleExpiries(instrument);
        }
    }

    /** Schedules an instrument's first expiry. There is none during a purge, whose slices expire the orders instead. */
    void scheduleExpiries(final Instrument instrument) {
        final Expiries own = instrument.expiries;
        if (own.first() == NO_ORDER || instrument.purge() != null) {
            expiries.remove(own);
        } else {
            expiries.set(own, own.firstTime());
        }
    }

    /** Called by a heap when its earliest deadline changes. */
    private void refresh() {
        next = Math.min(
                Math.min(expiries.firstTime(), deadManTimers.firstTime()),
                Math.min(Math.min(connections.firstTime(), instruments.firstTime()), reviews.firstTime()));
    }
}
