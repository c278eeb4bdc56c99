package io.unidatum.exchange.engine;

/**
 * Everything that the exchange will do by itself, by the time it is due. It is derived from the state, so no part of a
 * snapshot: whoever restores an order, an account or an instrument sets its deadline again.
 */
final class Deadlines {
    /** When nothing is due. */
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

    /** Whether anything happens if a client gives no sign of life. */
    boolean awaitsClients() {
        return deadManTimers.size() + connections.size() != 0;
    }

    /** Called by a heap whose first has changed. */
    void refresh() {
        next = Math.min(
                Math.min(orders.firstTime(), deadManTimers.firstTime()),
                Math.min(Math.min(connections.firstTime(), instruments.firstTime()), reviews.firstTime()));
    }
}
