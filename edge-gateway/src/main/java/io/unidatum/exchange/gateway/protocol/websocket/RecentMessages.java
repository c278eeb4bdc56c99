package io.unidatum.exchange.gateway.protocol.websocket;

import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Retains recent account messages for clients that reconnect, bounded by count per account and by total size. The
 * account with the most data is trimmed first. Confined to the read model's thread.
 */
final class RecentMessages {
    static final int MAX_MESSAGES = 1_000;

    /**
     * Each trim frees {@code maxSize / TRIM_DIVISOR} below the limit. Trimming scans every account, so it must not run
     * for each message.
     */
    private static final int TRIM_DIVISOR = 64;

    private final long maxSize;
    private final Map<Long, Kept> accounts = new HashMap<>();
    private long size;

    /**
     * A retained message. The continuation of a multi-part snapshot is sent only to clients that resume from exactly
     * that snapshot's sequence.
     */
    private record Entry(AccountStreams.Message message, boolean isRestOfSnapshot) {
        boolean isNeededFrom(final long sequence) {
            return isRestOfSnapshot ? message.sequence() == sequence : message.sequence() >= sequence;
        }
    }

    /** Messages of one account. */
    private static final class Kept {
        /** A linked list is used because an array would stay as large as the account's largest burst. */
        private final Deque<Entry> messages = new LinkedList<>();

        private long missingUpTo;
        private long lastSnapshot;
        private long size;
    }

    RecentMessages(final long maxSize) {
        this.maxSize = maxSize;
    }

    /**
     * Starts retaining an account's messages at its first snapshot. For a later snapshot, only the parts after the
     * first are retained: a client that disconnects partway through already has the snapshot's sequence, and resumes
     * from it.
     */
    void begin(final AccountStreams.Message snapshot) {
        Kept kept = accounts.get(snapshot.account());
        final List<AccountText> texts = snapshot.texts();
        if (kept == null) {
            kept = new Kept();
            kept.missingUpTo = snapshot.sequence() - 1;
            accounts.put(snapshot.account(), kept);
            add(snapshot);
        } else if (texts.size() > 1 && kept.lastSnapshot != snapshot.sequence()) {
            final List<AccountText> rest = List.copyOf(texts.subList(1, texts.size()));
            add(new AccountStreams.Message(snapshot.account(), snapshot.sequence(), rest), true);
        }
        kept.lastSnapshot = snapshot.sequence();
    }

    void add(final AccountStreams.Message message) {
        add(message, false);
    }

    private void add(final AccountStreams.Message message, final boolean isRestOfSnapshot) {
        final Kept kept = accounts.get(message.account());
        if (kept == null) {
            return;
        }
        kept.messages.addLast(new Entry(message, isRestOfSnapshot));
        kept.size += message.size();
        size += message.size();
        if (kept.messages.size() > MAX_MESSAGES) {
            removeOldest(kept);
        }
        if (size > maxSize) {
            trim();
        }
    }

    private void trim() {
        final PriorityQueue<Kept> largestFirst =
                new PriorityQueue<>(accounts.size(), Comparator.comparingLong(one -> -one.size));
        largestFirst.addAll(accounts.values());
        while (size > maxSize - maxSize / TRIM_DIVISOR) {
            final Kept largest = largestFirst.remove();
            removeOldest(largest);
            largestFirst.add(largest);
        }
    }

    private void removeOldest(final Kept kept) {
        final AccountStreams.Message oldest = kept.messages.removeFirst().message();
        kept.size -= oldest.size();
        size -= oldest.size();
        kept.missingUpTo = Math.max(kept.missingUpTo, oldest.sequence());
    }

    void forget(final long account) {
        final Kept kept = accounts.remove(account);
        if (kept != null) {
            size -= kept.size;
        }
    }

    /** Returns an account's messages from a sequence (inclusive), or null if any are no longer retained. */
    List<AccountStreams.Message> from(final long account, final long sequence) {
        final Kept kept = accounts.get(account);
        return kept == null || sequence <= kept.missingUpTo
                ? null
                : kept.messages.stream()
                        .filter(entry -> entry.isNeededFrom(sequence))
                        .map(Entry::message)
                        .toList();
    }
}
