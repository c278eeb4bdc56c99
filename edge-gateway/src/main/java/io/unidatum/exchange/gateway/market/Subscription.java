package io.unidatum.exchange.gateway.market;

import java.util.stream.Stream;

/**
 * One listener's interest in something of a market: a snapshot, the confirmation, and then what changes. Who does not
 * keep up misses updates, and gets another snapshot when there is room again. Lives on the hub's event loop.
 */
public abstract class Subscription {
    /** How long a client waits for data that is not there yet, before it is told so. */
    public static final long WAIT_MS = 5_000;

    private final MarketListener listener;
    private boolean active;
    private boolean confirmed;
    private boolean behind;
    private long servedNs = System.nanoTime();

    protected Subscription(final MarketListener listener) {
        this.listener = listener;
    }

    /** A snapshot; null while there is none. */
    protected abstract MarketMessage snapshot();

    protected abstract MarketMessage confirmation();

    public abstract void end();

    /** False while the data is not there yet. */
    public final boolean isActive() {
        return active;
    }

    /** Sends the snapshot, and the first time the confirmation. */
    public final void begin(final MarketMessage snapshot) {
        listener.send(snapshot);
        servedNs = System.nanoTime();
        active = true;
        behind = false;
        if (!confirmed) {
            confirmed = true;
            listener.confirm(confirmation());
        }
    }

    /** Sends a snapshot as soon as there is room: those of many deep books together could take any amount of memory. */
    final void restart() {
        active = true;
        behind = true;
        catchUp();
    }

    /** Sends an update, or notes that a snapshot must make up for it. */
    public final void offer(final MarketMessage update) {
        if (behind || !listener.isWritable()) {
            behind = true;
        } else {
            listener.send(update);
        }
    }

    /** Catches up on one listener's subscriptions. There may not be room for all, so they take turns. */
    public static void catchUp(final Stream<Subscription> subscriptions) {
        subscriptions
                .filter(subscription -> subscription.behind)
                .sorted((one, other) -> Long.signum(one.servedNs - other.servedNs))
                .forEachOrdered(subscription -> subscription.catchUp());
    }

    /** Sends a snapshot where updates were left out, now that there is room again. */
    public final void catchUp() {
        if (active && behind && listener.isWritable()) {
            final MarketMessage snapshot = snapshot();
            if (snapshot != null) {
                begin(snapshot);
            }
        }
    }
}
