package io.unidatum.exchange.client;

import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Passes commands from any thread to the client's thread. Each takes a slot of a {@link SlotRing} until it completes,
 * which bounds the number of in-flight commands. Lock-free; does not allocate after construction.
 */
final class SubmissionQueue {
    private static final int MAX_SNAPSHOT_REQUESTS = 16;

    private final int capacity;
    private final SlotRing slots;
    private final ManyToOneConcurrentArrayQueue<PendingCommand> submitted;
    private final ManyToOneConcurrentArrayQueue<SnapshotRequest> snapshotRequests =
            new ManyToOneConcurrentArrayQueue<>(MAX_SNAPSHOT_REQUESTS);
    private volatile boolean isClosed;

    SubmissionQueue(final int capacity) {
        this.capacity = capacity;
        this.slots = new SlotRing(capacity);
        this.submitted = new ManyToOneConcurrentArrayQueue<>(capacity);
    }

    /** Submits one command; returns false if no slot is free. */
    boolean submit(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long deadlineNs,
            final CommandListener listener) {
        if (isClosed) {
            return false;
        }
        final PendingCommand slot = slots.claim(1);
        if (slot == null) {
            return false;
        }
        try {
            slot.fill(command, offset, length, deadlineNs, listener);
        } catch (final RuntimeException ex) {
            slots.release(slot);
            throw ex;
        }
        enqueue(slot);
        return true;
    }

    /** Submits contiguous commands atomically, with one listener each. Returns false if they do not all fit. */
    boolean submitBatch(
            final DirectBuffer commands, final int offset, final long deadlineNs, final CommandListener[] listeners) {
        if (isClosed) {
            return false;
        }
        final PendingCommand head = slots.claim(listeners.length);
        if (head == null) {
            return false;
        }
        try {
            int position = offset;
            int index = 0;
            for (PendingCommand slot = head; slot != null; slot = slot.nextInBatch) {
                final int length = Batches.messageLength(commands, position);
                slot.fill(commands, position, length, deadlineNs, listeners[index++]);
                position += length;
            }
        } catch (final RuntimeException ex) {
            releaseChain(head);
            throw ex;
        }
        enqueue(head);
        return true;
    }

    boolean submit(final SnapshotRequest request) {
        return !isClosed && snapshotRequests.offer(request);
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Number of commands that have been submitted and not yet completed. */
    int pending() {
        return isClosed ? 0 : capacity - slots.free();
    }

    int free() {
        return slots.free();
    }

    /** Drains submissions and returns their number. A batch is passed as the head of its chain. */
    int take(final Consumer<PendingCommand> consumer, final int limit) {
        return submitted.drain(consumer, limit);
    }

    int takeSnapshotRequests(final Consumer<SnapshotRequest> consumer) {
        return snapshotRequests.drain(consumer);
    }

    void release(final PendingCommand slot) {
        // Closing counts the slots in use, so that number must not fall by those that it has already counted.
        if (!isClosed) {
            slots.release(slot);
        }
    }

    /**
     * Closes the queue and drains it. Waits for threads that have claimed a slot but not yet submitted it, so that
     * every listener is notified.
     *
     * @param taken the number of slots that the caller already holds.
     */
    void closeAndTakeAll(final int taken, final Consumer<PendingCommand> consumer) {
        isClosed = true;
        slots.close();
        int accounted = taken;
        while (accounted < slots.usedSinceClose()) {
            final PendingCommand head = submitted.poll();
            if (head == null) {
                Thread.onSpinWait();
                continue;
            }
            for (PendingCommand slot = head; slot != null; slot = slot.nextInBatch) {
                accounted++;
            }
            consumer.accept(head);
        }
    }

    private void releaseChain(final PendingCommand head) {
        PendingCommand slot = head;
        while (slot != null) {
            final PendingCommand next = slot.nextInBatch;
            slot.nextInBatch = null;
            slots.release(slot);
            slot = next;
        }
    }

    private void enqueue(final PendingCommand head) {
        // The queue can hold every slot, so an offer can fail only transiently.
        while (!submitted.offer(head)) {
            Thread.onSpinWait();
        }
    }
}
