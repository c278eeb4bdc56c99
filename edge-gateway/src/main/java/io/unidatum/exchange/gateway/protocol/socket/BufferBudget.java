package io.unidatum.exchange.gateway.protocol.socket;

import java.util.Comparator;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the data that all connections buffer together. Each has its own limit too, but thousands of slow clients at
 * that limit would fill any heap. Over budget, the connections with the largest backlog are closed. Thread safe.
 */
final class BufferBudget {
    private static final Logger LOGGER = LoggerFactory.getLogger(BufferBudget.class);
    private static final long CLOSED = -1;

    private final long maxBytes;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicBoolean isShedding = new AtomicBoolean();
    private final Set<Share> shares = ConcurrentHashMap.newKeySet();

    /** The bytes that one connection holds. */
    final class Share {
        private final AtomicLong held = new AtomicLong();
        private final Runnable abort;

        private Share(final Runnable abort) {
            this.abort = abort;
        }

        /** Charges bytes, or releases them if the number is negative. Has no effect once the share is closed. */
        void add(final long bytes) {
            if (held.accumulateAndGet(bytes, (sum, more) -> sum == CLOSED ? CLOSED : sum + more) == CLOSED) {
                return;
            }
            if (total.addAndGet(bytes) > maxBytes && bytes > 0) {
                shed();
            }
        }

        void close() {
            final long bytes = held.getAndSet(CLOSED);
            if (bytes != CLOSED) {
                total.addAndGet(-bytes);
                shares.remove(this);
            }
        }
    }

    private record Backlog(Share share, long bytes) {}

    BufferBudget(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Opens a share. {@code abort} closes its connection and discards the data; it may be called from any thread. */
    Share open(final Runnable abort) {
        final Share share = new Share(abort);
        shares.add(share);
        return share;
    }

    long usedBytes() {
        return total.get();
    }

    long dropped() {
        return dropped.get();
    }

    /**
     * Closes connections until an eighth of the budget is free, so that the search for the largest backlogs is not
     * repeated for every message.
     */
    private void shed() {
        if (!isShedding.compareAndSet(false, true)) {
            return;
        }
        try {
            final Iterator<Backlog> largest = shares.stream()
                    .map(share -> new Backlog(share, share.held.get()))
                    .filter(backlog -> backlog.bytes() > 0)
                    .sorted(Comparator.comparingLong(Backlog::bytes).reversed())
                    .iterator();
            int count = 0;
            while (total.get() > maxBytes - maxBytes / 8 && largest.hasNext()) {
                final Share share = largest.next().share();
                share.close();
                share.abort.run();
                count++;
            }
            dropped.addAndGet(count);
            LOGGER.warn("event=slow_clients_dropped count={} reason=\"CONNECTION_BUFFERS_MB is used up\"", count);
        } finally {
            isShedding.set(false);
        }
    }
}
