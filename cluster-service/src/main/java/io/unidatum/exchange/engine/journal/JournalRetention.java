package io.unidatum.exchange.engine.journal;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.protocol.ProtocolLimits;

/**
 * The replicated state of journal retention: the consumers' acknowledgements, the resulting retention floor, and the
 * nodes that are low on disk space.
 *
 * <p>The floor is the lowest point acknowledged by any consumer, but is always at least as old as the margin. It never
 * decreases, and does not advance while there are no consumers.
 */
public final class JournalRetention {
    /** Even a healthy consumer lacks the newest events, so without a margin it would always count as behind. */
    private static final long MIN_HELD_AGE_NS = 60 * 1_000_000_000L;

    private final JournalConsumer[] consumers = new JournalConsumer[EngineLimits.MAX_JOURNAL_CONSUMERS];
    private final JournalCheckpoints checkpoints = new JournalCheckpoints();
    private int size;
    private long floorSequence;
    private long floorPosition;
    private long marginNs = ProtocolLimits.DEFAULT_RETENTION_MARGIN_NS;
    private int scarceMembers = ProtocolLimits.DEFAULT_SCARCE_MEMBERS;
    /** A bit set of the members that are low on disk space. */
    private int scarce;

    private boolean isSuspended;

    public JournalRetention() {}

    /** The retention floor: the sequence of the last event that no consumer needs; 0 at first. */
    public long floorSequence() {
        return floorSequence;
    }

    /** The journal position, in bytes, just after the frame that contains the event at the retention floor. */
    public long floorPosition() {
        return floorPosition;
    }

    /** Whether enough nodes are low on disk space that new and enlarged orders are rejected. */
    public boolean isOrderEntrySuspended() {
        return isSuspended;
    }

    /**
     * Whether a node has reported low disk space.
     *
     * @param memberId the member's id, from 0 to 15.
     */
    public boolean isScarce(final int memberId) {
        return (scarce >>> memberId & 1) != 0;
    }

    public long marginNs() {
        return marginNs;
    }

    public int scarceMembers() {
        return scarceMembers;
    }

    public JournalCheckpoints checkpoints() {
        return checkpoints;
    }

    public int size() {
        return size;
    }

    public boolean isFull() {
        return size == consumers.length;
    }

    /** Returns the consumer at an index in name order. */
    public JournalConsumer get(final int index) {
        return consumers[index];
    }

    /** The registered consumer of the same name; null if there is none. */
    public JournalConsumer find(final JournalConsumer name) {
        for (int i = 0; i < size; i++) {
            if (consumers[i].compareName(name) == 0) {
                return consumers[i];
            }
        }
        return null;
    }

    /** Registers a consumer, with the current floor as its acknowledged position. */
    public JournalConsumer add(final JournalConsumer name) {
        final JournalConsumer consumer = new JournalConsumer();
        consumer.copyName(name);
        consumer.moveTo(floorSequence, floorPosition);
        int index = size++;
        while (index > 0 && consumers[index - 1].compareName(name) > 0) {
            consumers[index] = consumers[index - 1];
            index--;
        }
        consumers[index] = consumer;
        return consumer;
    }

    public void remove(final JournalConsumer consumer) {
        int index = 0;
        while (consumers[index] != consumer) {
            index++;
        }
        size--;
        System.arraycopy(consumers, index + 1, consumers, index, size - index);
        consumers[size] = null;
    }

    public void set(final long margin, final int members) {
        marginNs = margin;
        scarceMembers = members;
        isSuspended = Integer.bitCount(scarce) >= scarceMembers;
    }

    public void setScarce(final int memberId, final boolean value) {
        scarce = value ? scarce | 1 << memberId : scarce & ~(1 << memberId);
        isSuspended = Integer.bitCount(scarce) >= scarceMembers;
    }

    public void restoreFloor(final long sequence, final long position) {
        floorSequence = sequence;
        floorPosition = position;
    }

    /** Records the journal's position if a checkpoint is due. */
    public void checkpoint(final long now, final long sequence, final long position) {
        if (checkpoints.isDue(now, marginNs)) {
            checkpoints.add(now, sequence, position);
        }
    }

    /** Returns how many bytes are older than the margin, and are kept only because a consumer lacks them. */
    public long heldBytes(final long now) {
        final int index = checkpoints.newestUpTo(now - Math.max(marginNs, MIN_HELD_AGE_NS));
        long held = 0;
        for (int i = 0; i < size && index >= 0; i++) {
            held = Math.max(held, checkpoints.position(index) - consumers[i].position());
        }
        return held;
    }

    /** Advances the floor as far as the acknowledgements and the margin allow. */
    public void updateFloor(final long now) {
        if (size == 0) {
            return;
        }
        long sequence = Long.MAX_VALUE;
        long position = Long.MAX_VALUE;
        for (int i = 0; i < size; i++) {
            sequence = Math.min(sequence, consumers[i].sequence());
            position = Math.min(position, consumers[i].position());
        }
        if (marginNs > 0) {
            final int index = checkpoints.newestUpTo(now - marginNs);
            if (index < 0) {
                return;
            }
            sequence = Math.min(sequence, checkpoints.sequence(index));
            position = Math.min(position, checkpoints.position(index));
        }
        floorSequence = Math.max(floorSequence, sequence);
        floorPosition = Math.max(floorPosition, position);
        checkpoints.dropBelow(floorSequence);
    }
}
