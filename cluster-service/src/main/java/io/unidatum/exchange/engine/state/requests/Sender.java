package io.unidatum.exchange.engine.state.requests;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * One epoch of a gateway or an account that numbers its commands. It has a high-water mark, and a ring with the
 * outcomes of the most recent numbers. The ring grows only as far as the sender leaves outcomes unacknowledged.
 */
public final class Sender implements SnapshotBarrier.Item {
    public static final int MIN_WINDOW = 64;

    private static final int NUMBER = 0;
    private static final int CODES = 1;
    private static final int ORDER_ID = 2;
    private static final int FILLED_QUANTITY = 3;
    private static final int LEAVES_QUANTITY = 4;
    private static final int FILLED_NOTIONAL = 5;
    private static final int FEE = 6;
    private static final int FIRST_SEQUENCE = 7;
    private static final int LAST_SEQUENCE = 8;
    private static final int TIME = 9;
    private static final int RECORD_WORDS = 10;

    /**
     * The authenticated identity that may use an epoch.
     *
     * @param key a gateway's key; NONE for an account, which may send through any gateway.
     * @param account 0 for a gateway.
     * @param firm the account's master; 0 for a gateway.
     */
    public record Identity(Bytes32 key, long account, long actor, long firm) {
        public boolean isGateway() {
            return account == 0;
        }
    }

    public final long epoch;
    public final Identity identity;

    /** The maximum number of outcomes to keep; a power of two. */
    public final int window;

    private long lastUsed;
    private int snapshotNumber;

    /** The value of {@link #lastUsed} by which its {@link SenderPool}s order it. It is not replicated state. */
    long queuedUse;

    private long oldestNumber = 1;
    private long highestNumber;
    private long[] ring = new long[MIN_WINDOW * RECORD_WORDS];
    private int mask = MIN_WINDOW - 1;

    public Sender(final long epoch, final Identity identity, final int window, final long now) {
        this.epoch = epoch;
        this.identity = identity;
        this.window = window;
        lastUsed = now;
    }

    /** The cluster time of the last command, in ns. */
    public long lastUsed() {
        return lastUsed;
    }

    public void lastUsed(final long value) {
        lastUsed = value;
    }

    /** The last snapshot that has copied this sender; see {@link SnapshotBarrier}. */
    public int snapshotNumber() {
        return snapshotNumber;
    }

    public void snapshotNumber(final int value) {
        snapshotNumber = value;
    }

    /** The lowest number whose fate is still known. */
    public long oldestNumber() {
        return oldestNumber;
    }

    long highestNumber() {
        return highestNumber;
    }

    /** The count of numbers whose fate is known. */
    public int span() {
        return (int) Math.max(0, highestNumber - oldestNumber + 1);
    }

    /** Whether a command with this number is to be executed. */
    public boolean isNew(final long number) {
        return number > highestNumber && number >= oldestNumber;
    }

    /** Discards the outcomes below a number, which the sender will not ask for again. */
    public void discardBelow(final long number) {
        oldestNumber = Math.max(oldestNumber, number);
    }

    /** Stores the outcome of a {@link #isNew new} number, and passes over any lower numbers that have none. */
    public void remember(final long number, final Outcome outcome) {
        final int at = placeOf(number);
        final long[] words = ring;
        words[at + NUMBER] = number;
        words[at + CODES] = RequestCodes.pack(0, outcome);
        words[at + ORDER_ID] = outcome.orderId();
        words[at + FILLED_QUANTITY] = outcome.filledQuantity();
        words[at + LEAVES_QUANTITY] = outcome.leavesQuantity();
        words[at + FILLED_NOTIONAL] = outcome.filledNotional();
        words[at + FEE] = outcome.fee();
        words[at + FIRST_SEQUENCE] = outcome.firstSequence();
        words[at + LAST_SEQUENCE] = outcome.lastSequence();
        words[at + TIME] = outcome.time();
    }

    /**
     * Reads the outcome of a number that is not {@link #isNew new}.
     *
     * @return false if there is none. The outcome then only gets the reject reason IN_DOUBT or PASSED_OVER.
     */
    public boolean recall(final long number, final Outcome outcome) {
        final int at = ((int) number & mask) * RECORD_WORDS;
        if (number < oldestNumber || ring[at + NUMBER] != number) {
            outcome.reject(number < oldestNumber ? RejectReason.IN_DOUBT : RejectReason.PASSED_OVER);
            return false;
        }
        outcome.markReplayed();
        outcome.codes(
                RequestCodes.rejectReason(ring[at + CODES]),
                RequestCodes.orderStatus(ring[at + CODES]),
                RequestCodes.cancelReason(ring[at + CODES]));
        outcome.orderId(ring[at + ORDER_ID]);
        outcome.leavesQuantity(ring[at + LEAVES_QUANTITY]);
        outcome.fills(ring[at + FILLED_QUANTITY], ring[at + FILLED_NOTIONAL], ring[at + FEE]);
        outcome.firstSequence(ring[at + FIRST_SEQUENCE]);
        outcome.lastSequence(ring[at + LAST_SEQUENCE]);
        outcome.time(ring[at + TIME]);
        return true;
    }

    /** Makes a new number the highest, and returns its place in the ring. */
    private int placeOf(final long number) {
        highestNumber = number;
        discardBelow(number - window + 1);
        if (number - oldestNumber > mask) {
            grow();
        }
        return ((int) number & mask) * RECORD_WORDS;
    }

    private void grow() {
        final long[] old = ring;
        mask = Integer.highestOneBit(span() - 1) * 2 - 1;
        ring = new long[(mask + 1) * RECORD_WORDS];
        for (int at = 0; at < old.length; at += RECORD_WORDS) {
            if (old[at + NUMBER] >= oldestNumber) {
                System.arraycopy(old, at, ring, ((int) old[at + NUMBER] & mask) * RECORD_WORDS, RECORD_WORDS);
            }
        }
    }
}
