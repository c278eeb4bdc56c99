package io.unidatum.exchange.engine.state;

import java.util.Comparator;
import java.util.TreeSet;

/**
 * A set of senders whose windows share a limit, from the least recently used to the most. Using a sender does not touch
 * the set, because that happens for every command. A sender is instead moved back when an eviction comes across it.
 */
final class SenderPool {
    private static final Comparator<Sender> QUEUE_ORDER =
            Comparator.<Sender>comparingLong(sender -> sender.queuedUse).thenComparingLong(sender -> sender.epoch);

    private final TreeSet<Sender> queue = new TreeSet<>(QUEUE_ORDER);
    private long windows;

    /** The sum of the senders' windows. */
    long windows() {
        return windows;
    }

    /** Returns the sender behind another, or the first one if that is null; null after the last. */
    Sender after(final Sender sender) {
        if (sender == null) {
            return queue.isEmpty() ? null : queue.first();
        }
        return queue.higher(sender);
    }

    void add(final Sender sender) {
        queue.add(sender);
        windows += sender.window;
    }

    void remove(final Sender sender) {
        queue.remove(sender);
        windows -= sender.window;
    }
}
