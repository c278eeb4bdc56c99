package io.unidatum.exchange.gateway.core.market;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A market data subscription, which delivers a snapshot, a confirmation and then updates. A slow listener skips updates
 * and receives a new snapshot once it is writable again. Confined to the hub's event loop.
 */
public abstract class Subscription {
    /** Maximum wait for the initial data before the client receives an error. */
    public static final long WAIT_MS = 5_000;

    private static final int MAX_HELD = 1_000;

    private final MarketListener listener;

    /** The updates since the snapshot that is being encoded; null if there is none, or if it has been given up. */
    private List<MarketMessage> held;

    private boolean active;
    private boolean confirmed;
    private boolean behind;
    private long servedNs = System.nanoTime();

    protected Subscription(final MarketListener listener) {
        this.listener = listener;
    }

    /** Returns a snapshot, or null if no data is available yet. */
    protected abstract MarketMessage snapshot();

    protected abstract MarketMessage confirmation();

    public abstract void end();

    /** Whether the initial data has become available. */
    public final boolean isActive() {
        return active;
    }

    /** Sends the snapshot, followed on the first call by the confirmation. */
    public final void begin(final MarketMessage snapshot) {
        listener.send(snapshot);
        active = true;
        behind = false;
        held = null;
        onSnapshotSent();
    }

    final MarketListener listener() {
        return listener;
    }

    /** Confirms the subscription after its first snapshot. */
    final void onSnapshotSent() {
        servedNs = System.nanoTime();
        if (!confirmed) {
            confirmed = true;
            listener.confirm(confirmation());
        }
    }

    /** Sends a snapshot once the listener is writable. Queuing many deep books at once could exhaust memory. */
    final void restart() {
        active = true;
        behind = true;
        held = null;
        catchUp();
    }

    /** Sends an update, or marks the subscription as needing a snapshot. */
    public final void offer(final MarketMessage update) {
        if (held != null && held.size() < MAX_HELD) {
            listener.encode(update);
            held.add(update);
        } else if (behind || !listener.isWritable()) {
            behind = true;
            held = null;
        } else {
            listener.send(update);
        }
    }

    /** Returns a snapshot for {@link #beginWithHeld} and holds the updates after it, or null if none can be sent. */
    final MarketMessage snapshotAndHold() {
        if (!behind || !listener.isWritable()) {
            return null;
        }
        final MarketMessage snapshot = snapshot();
        held = snapshot == null ? null : new ArrayList<>();
        return snapshot;
    }

    /** Sends a snapshot and the updates after it, unless some of them are missing. */
    final void beginWithHeld(final MarketMessage snapshot) {
        final List<MarketMessage> updates = held;
        if (updates != null) {
            begin(snapshot);
            updates.forEach(this::offer);
        }
    }

    /** Sends one listener's outstanding snapshots, least recently served first, because they may not all fit. */
    public static void catchUp(final Stream<Subscription> subscriptions) {
        subscriptions
                .filter(subscription -> subscription.behind)
                .sorted((one, other) -> Long.signum(one.servedNs - other.servedNs))
                .forEachOrdered(subscription -> subscription.catchUp());
    }

    /** Sends a snapshot if updates were dropped and the listener is writable again. */
    public final void catchUp() {
        if (active && behind && listener.isWritable()) {
            sendMissed();
        }
    }

    /** Makes up for the updates that were not sent. It is called until {@link #begin} has been called. */
    void sendMissed() {
        final MarketMessage snapshot = snapshot();
        if (snapshot != null) {
            begin(snapshot);
        }
    }
}
