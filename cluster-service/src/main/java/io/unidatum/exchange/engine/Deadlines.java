package io.unidatum.exchange.engine;

/**
 * All scheduled actions of the exchange, ordered by deadline. The heaps are derived from the state and are not stored
 * in snapshots: restoring an order, account or instrument schedules its deadline again.
 */
final class Deadlines {
    /** The sentinel for no deadline. */
    static final long NEVER = Long.MAX_VALUE;

    final DeadlineHeap<EngineOrder> orders = new DeadlineHeap<>(this);
    final DeadlineHeap<Account> deadManTimers = new DeadlineHeap<>(this);
    final DeadlineHeap<Connection> connections = new DeadlineHeap<>(this);
    final DeadlineHeap<Instrument> instruments = new DeadlineHeap<>(this);
    final DeadlineHeap<FirmVolume> reviews = new DeadlineHeap<>(this);

    private long next = NEVER;

    /** The cluster time, in ns, of the earliest deadline of all; {@link #NEVER} if nothing is due. */
    long next() {
        return next;
    }

    /** Whether any dead-man timer or connection grace period is running. */
    boolean awaitsClients() {
        return deadManTimers.size() + connections.size() != 0;
    }

    /** Called by a heap when its earliest deadline changes. */
    void refresh() {
        next = Math.min(
                Math.min(orders.firstTime(), deadManTimers.firstTime()),
                Math.min(Math.min(connections.firstTime(), instruments.firstTime()), reviews.firstTime()));
    }
}
