package io.unidatum.exchange.engine.state.requests;

import java.util.Comparator;
import java.util.TreeSet;

/**
 * A set of senders whose windows share a limit, ordered from the least to the most recently used. Every command uses a
 * sender, so a use does not reorder the set. Instead, an eviction moves each sender that it reaches to its correct
 * place.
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
