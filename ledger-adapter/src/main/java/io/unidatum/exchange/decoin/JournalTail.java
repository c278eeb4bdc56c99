package io.unidatum.exchange.decoin;

import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.ledger.events.DecListener;
import io.unidatum.exchange.ledger.events.DecTrade;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The journal's latest changes of DEC, which the follower adds and windows take without waiting for the ledger. While
 * no window takes them, the oldest are dropped, and the next window reads the ledger instead. Thread safe.
 */
final class JournalTail implements DecListener {
    /**
     * Each change takes at least one row of the ledger's unwritten batches, so the tail reaches back to the ledger's
     * position. If larger batches overflow it, windows only wait until the ledger has caught up.
     */
    static final int CAPACITY = LedgerContext.MAX_UNWRITTEN_BATCHES * LedgerContext.DEFAULT_MAX_BATCH_ROWS;

    private final Wakeup wakeup = new Wakeup();
    private final Deque<Change> changes = new ArrayDeque<>();

    /** The tail has every change after {@code start} and up to {@code end}. Later ones are of an incomplete command. */
    private long start = Long.MAX_VALUE;

    private long end;
    private boolean hasNewTrade;
    private DecTrade lastTrade;

    /** Returns the idle strategy that changes of DEC signal. */
    Wakeup wakeup() {
        return wakeup;
    }

    @Override
    public synchronized void onStart(final long sequence) {
        changes.clear();
        start = sequence;
        end = sequence;
    }

    @Override
    public synchronized void onTrade(final DecTrade trade) {
        add(new Trade(trade));
        hasNewTrade = true;
        lastTrade = trade;
    }

    @Override
    public synchronized void onBooking(final long sequence, final long account, final long amount) {
        add(new Booking(sequence, account, amount));
    }

    @Override
    public synchronized void onComplete(final long sequence) {
        end = sequence;
        if (hasNewTrade) {
            hasNewTrade = false;
            wakeup.signal();
        }
    }

    /** Signals the windows if the ledger has committed a change that they have yet to take. */
    synchronized void onCommitted(final long sequence) {
        if (hasChangeUpTo(sequence)) {
            wakeup.signal();
        }
    }

    /** Returns a sequence at which the ledger has a trade of DEC, or 0 if the journal's trades end before that id. */
    synchronized long sequenceIncluding(final long tradeId) {
        return lastTrade != null && lastTrade.tradeId() >= tradeId ? lastTrade.sequence() : 0;
    }

    /** Whether it is certain that no DEC has moved after one sequence and up to another. */
    synchronized boolean isQuiet(final long after, final long upTo) {
        dropUpTo(after);
        return upTo <= after || start <= after && upTo <= end && !hasChangeUpTo(upTo);
    }

    /** Whether the next change after a sequence is a trade, which a window can take whatever the ledger's position. */
    synchronized boolean hasTradeAfter(final long sequence) {
        dropUpTo(sequence);
        return start <= sequence && changes.peek() instanceof Trade trade && trade.sequence() <= end;
    }

    /**
     * Removes and returns the changes after a sequence. They end before the first booking that the ledger lacks,
     * because {@link Bookings} must count a deposit or payout in the same window as the wallets' targets do.
     *
     * @return empty if the tail does not have all changes from {@code after} up to {@code ledgerSequence}.
     */
    synchronized Optional<Run> take(final long after, final long ledgerSequence) {
        dropUpTo(after);
        if (start > after || end < Math.max(after, ledgerSequence)) {
            return Optional.empty();
        }
        final List<Change> taken = new ArrayList<>();
        while (hasChangeUpTo(end)) {
            if (changes.peek() instanceof Booking booking && booking.sequence() > ledgerSequence) {
                return Optional.of(new Run(booking.sequence() - 1, taken));
            }
            taken.add(removeOldest());
        }
        return Optional.of(new Run(end, taken));
    }

    private boolean hasChangeUpTo(final long sequence) {
        return !changes.isEmpty() && changes.peek().sequence() <= sequence;
    }

    private void add(final Change change) {
        if (changes.size() == CAPACITY) {
            removeOldest();
        }
        changes.add(change);
    }

    private void dropUpTo(final long sequence) {
        while (hasChangeUpTo(sequence)) {
            removeOldest();
        }
    }

    private Change removeOldest() {
        final Change oldest = changes.remove();
        start = Math.max(start, oldest.sequence());
        return oldest;
    }

    /** An event's effect on DEC. */
    sealed interface Change {
        long sequence();
    }

    record Trade(DecTrade trade) implements Change {
        @Override
        public long sequence() {
            return trade.sequence();
        }
    }

    /** A change in one account's DEC that is not a trade, in base units. */
    record Booking(long sequence, long account, long amount) implements Change {}

    /** All changes up to a sequence, in order. */
    record Run(long sequence, List<Change> changes) {}
}
