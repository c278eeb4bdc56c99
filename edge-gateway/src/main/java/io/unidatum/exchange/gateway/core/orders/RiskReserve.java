package io.unidatum.exchange.gateway.core.orders;

import java.util.function.IntSupplier;
import java.util.function.LongUnaryOperator;
import org.agrona.collections.Long2LongCounterMap;

/**
 * The last slots of the cluster client's window, which only commands that reduce risk may take.
 *
 * <p>A firm may hold as many of them as remain free. One firm can therefore take half of the reserve and two a third
 * each, and firms that flood the gateway with cancels leave room for the others. Thread safe.
 */
public final class RiskReserve {
    private final int size;
    private final IntSupplier freeSlots;
    private final LongUnaryOperator firmOf;
    private final Long2LongCounterMap heldByFirm = new Long2LongCounterMap(0);

    /**
     * Creates a reserve.
     *
     * @param freeSlots the number of free slots in the whole window.
     * @param firmOf maps an account to the master whose share it uses.
     */
    public RiskReserve(final int size, final IntSupplier freeSlots, final LongUnaryOperator firmOf) {
        this.size = size;
        this.freeSlots = freeSlots;
        this.firmOf = firmOf;
    }

    /** Whether the rest of the window has no room for this many commands. */
    boolean isNeededFor(final int commands) {
        return freeSlots.getAsInt() - commands < size;
    }

    /** Takes slots for an account's commands. Returns the action that gives one back, or null if it holds too many. */
    synchronized Runnable tryTake(final long account, final int commands) {
        final long firm = firmOf.applyAsLong(account);
        if (heldByFirm.get(firm) + commands > freeSlots.getAsInt()) {
            return null;
        }
        heldByFirm.addAndGet(firm, commands);
        return () -> release(firm);
    }

    private synchronized void release(final long firm) {
        heldByFirm.decrementAndGet(firm);
    }
}
