package io.unidatum.exchange.gateway.core.share;

import java.util.function.LongUnaryOperator;
import org.agrona.collections.Long2LongCounterMap;

/**
 * Slots beyond a limit that all clients share. They are counted by owner.
 *
 * <p>An owner may hold as many of them as remain free. One owner can therefore take half of the reserve and two a third
 * each, and those who flood the gateway leave room for the others. Thread safe.
 */
public final class SlotReserve {
    private final int size;
    private final LongUnaryOperator ownerOf;
    private final Long2LongCounterMap heldByOwner = new Long2LongCounterMap(0);
    private volatile int free;

    /** {@code ownerOf} maps a client to the owner whose share it uses, such as an account to its firm. */
    public SlotReserve(final int size, final LongUnaryOperator ownerOf) {
        this.size = size;
        this.ownerOf = ownerOf;
        this.free = size;
    }

    public int size() {
        return size;
    }

    public int free() {
        return free;
    }

    /** Whether {@link #tryTake} would succeed now. */
    public synchronized boolean hasRoom(final long client, final int slots) {
        return fits(ownerOf.applyAsLong(client), slots);
    }

    /** Takes slots for a client. Returns the action that gives one back, or null if its owner holds too many. */
    public synchronized Runnable tryTake(final long client, final int slots) {
        final long owner = ownerOf.applyAsLong(client);
        if (!fits(owner, slots)) {
            return null;
        }
        heldByOwner.addAndGet(owner, slots);
        free -= slots;
        return () -> release(owner);
    }

    private boolean fits(final long owner, final int slots) {
        return heldByOwner.get(owner) + slots <= free;
    }

    private synchronized void release(final long owner) {
        heldByOwner.decrementAndGet(owner);
        free++;
    }
}
