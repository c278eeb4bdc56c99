package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.share.Reserve;
import java.util.function.IntSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Shares out the slots of the cluster client's window, which has twice the size at which it counts as full.
 *
 * <p>Until it is full, slots are not counted by firm, so a command needs neither a lock nor an allocation. Of the
 * second half, a quarter is a {@link Reserve} for the orders of firms that hold little of it, a quarter is open to
 * commands that are exempt from overload, such as retries, and half is a reserve for those that reduce risk.
 * Thread safe.
 */
public final class CommandWindow {
    /** Stands for slots that belong to no reserve, and need not be given back. */
    static final Runnable UNCOUNTED = () -> {};

    private final int size;
    private final IntSupplier freeSlots;
    private final Reserve orderReserve;
    private final Reserve riskReserve;

    /**
     * Creates the shares of a window.
     *
     * @param size the number of commands in flight at which the window counts as full.
     * @param freeSlots the room that is left in the cluster client.
     * @param firmOf maps an account to the master whose share it uses.
     */
    public CommandWindow(final int size, final IntSupplier freeSlots, final LongUnaryOperator firmOf) {
        this.size = size;
        this.freeSlots = freeSlots;
        this.orderReserve = new Reserve(size / 4, firmOf);
        this.riskReserve = new Reserve(size / 2, firmOf);
    }

    /** Whether an account's new orders must be refused. */
    public boolean refuses(final long account, final int orders) {
        return freeSlots.getAsInt() - orders < size && !hasReserveFor(account, orders);
    }

    boolean hasReserveFor(final long account, final int orders) {
        return orderReserve.hasRoom(account, orders);
    }

    /**
     * Takes slots for commands that have been admitted.
     *
     * @param isPortFull whether they are orders beyond a limit of their protocol, which only the reserve may take.
     * @return {@link #UNCOUNTED}, or the action that gives one slot back, or null if there is no room.
     */
    Runnable tryTake(final long account, final int commands, final boolean reducesRisk, final boolean isPortFull) {
        if (isPortFull) {
            return orderReserve.tryTake(account, commands);
        }
        final int left = freeSlots.getAsInt() - commands;
        if (left >= size) {
            return UNCOUNTED;
        }
        final boolean isOpen = left >= orderReserve.free() + riskReserve.size();
        if (reducesRisk) {
            return isOpen ? UNCOUNTED : riskReserve.tryTake(account, commands);
        }
        final Runnable release = orderReserve.tryTake(account, commands);
        return release == null && isOpen ? UNCOUNTED : release;
    }
}
