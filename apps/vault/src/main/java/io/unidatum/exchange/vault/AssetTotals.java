package io.unidatum.exchange.vault;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;

/** The sum of all balances of each asset, now and at the sequences of the last few minutes. Thread safe. */
final class AssetTotals {
    /**
     * The retention time of past totals. A statement of liabilities must refer to a sequence within this period, so it
     * cannot omit an older deposit.
     */
    static final long KEEP_MS = TimeUnit.MINUTES.toMillis(5);

    private static final int MAX_CHANGES = 1_000_000;

    private final Map<String, Long> totals = new HashMap<>();
    private final Deque<Change> changes = new ArrayDeque<>();
    private final EpochClock clock;
    private long oldestSequence = Long.MAX_VALUE;

    private record Change(long sequence, long timeMs, String asset, long amount) {}

    AssetTotals(final EpochClock clock) {
        this.clock = clock;
    }

    /** Discards all totals. Queries are refused until {@link #begin} is called. */
    synchronized void clear() {
        totals.clear();
        changes.clear();
        oldestSequence = Long.MAX_VALUE;
    }

    /** Adds a balance that was read from the state image to its asset's total. */
    synchronized void add(final String asset, final long amount) {
        totals.merge(asset, amount, Long::sum);
    }

    /** Marks the state image as fully loaded at the given sequence. */
    synchronized void begin(final long sequence) {
        oldestSequence = sequence;
    }

    synchronized void change(final long sequence, final long timeNs, final String asset, final long amount) {
        add(asset, amount);
        changes.add(new Change(sequence, TimeUnit.NANOSECONDS.toMillis(timeNs), asset, amount));
        forget();
    }

    /** Returns each asset's total in base units as of the given sequence, which must already have been read. */
    synchronized Map<String, Long> at(final long sequence) throws SigningRefusal {
        forget();
        if (sequence < oldestSequence) {
            throw new SigningRefusal("sequence " + sequence + " is too old: the ledger lags behind the journal");
        }
        final Map<String, Long> then = new HashMap<>(totals);
        for (final Change change : changes) {
            if (change.sequence() > sequence) {
                then.merge(change.asset(), -change.amount(), Long::sum);
            }
        }
        return then;
    }

    private void forget() {
        final long beforeMs = clock.time() - KEEP_MS;
        while (changes.size() > MAX_CHANGES
                || !changes.isEmpty() && changes.peek().timeMs() < beforeMs) {
            oldestSequence = changes.remove().sequence();
        }
    }
}
