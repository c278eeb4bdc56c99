package io.unidatum.exchange.client;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The slots of the command window, whose commands lie in one ring of bytes. Slots are handed out in order, so
 * the processor prefetches them at each step of a command. A slot that is still in use is passed over, and a slow
 * command therefore holds up no other. Lock-free; does not allocate after construction.
 */
final class SlotRing {
    /** Holds an order, a cancel, an amendment or a replacement. */
    private static final int SLOT_LENGTH = 256;

    private static final int FREE = 0;
    private static final int USED = 1;

    private final PendingCommand[] slots;
    private final AtomicIntegerArray states;
    private final AtomicInteger next = new AtomicInteger();

    /** Counted before they are claimed, so that a claim always finds a free slot. */
    private final AtomicInteger used = new AtomicInteger();

    /** The capacity must be a power of two. */
    SlotRing(final int capacity) {
        final byte[] bytes = new byte[capacity * SLOT_LENGTH];
        slots = new PendingCommand[capacity];
        states = new AtomicIntegerArray(capacity);
        for (int i = 0; i < capacity; i++) {
            slots[i] = new PendingCommand(i, new UnsafeBuffer(bytes, i * SLOT_LENGTH, SLOT_LENGTH));
        }
    }

    /** Claims slots and links them as a batch. Returns the first, or null if there are not that many. */
    PendingCommand claim(final int count) {
        if (!tryReserve(count)) {
            return null;
        }
        final int from = next.getAndAdd(count);
        final PendingCommand first = claimFrom(from);
        PendingCommand last = first;
        for (int i = 1; i < count; i++) {
            last.nextInBatch = claimFrom(from + i);
            last = last.nextInBatch;
        }
        return first;
    }

    void release(final PendingCommand slot) {
        states.setRelease(slot.index, FREE);
        used.decrementAndGet();
    }

    int free() {
        return Math.max(0, slots.length - used.get());
    }

    /** Makes every further claim fail. */
    void close() {
        used.addAndGet(slots.length);
    }

    /** The number of slots that are still in use after {@link #close}. */
    int usedSinceClose() {
        return used.get() - slots.length;
    }

    private boolean tryReserve(final int count) {
        for (int before = used.get(); before + count <= slots.length; before = used.get()) {
            if (used.compareAndSet(before, before + count)) {
                return true;
            }
        }
        return false;
    }

    private PendingCommand claimFrom(final int position) {
        int index = position & slots.length - 1;
        while (!states.compareAndSet(index, FREE, USED)) {
            index = next.getAndIncrement() & slots.length - 1;
        }
        return slots[index];
    }
}
