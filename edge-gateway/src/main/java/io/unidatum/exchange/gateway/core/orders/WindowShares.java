package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.share.SlotReserve;
import java.util.function.IntSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Divides the slots of the cluster client's window among firms. The window counts as full when half of its slots are in
 * use.
 *
 * <p>Until then, slots are not counted by firm, so a command needs neither a lock nor an allocation. The second half
 * has three parts. A quarter is a {@link SlotReserve} for the orders of firms that hold little of that reserve. A
 * quarter is open to commands that are exempt from overload, such as retries. Half is a reserve for commands that
 * reduce risk. Thread safe.
 */
public final class WindowShares {
    private static final Slots REFUSED = new Slots(Slots.Kind.REFUSED, null);
    private static final Slots COMMON = new Slots(Slots.Kind.COMMON, () -> {});

    private final int size;
    private final IntSupplier freeSlots;
    private final SlotReserve orderReserve;
    private final SlotReserve riskReserve;

    /**
     * The result of {@link #tryTake}.
     *
     * @param release gives one slot back.
     */
    record Slots(Kind kind, Runnable release) {
        enum Kind {
            /** The window has no room. */
            REFUSED,
            /** The slots belong to no reserve, and need not be given back. */
            COMMON,
            /** Each slot must be given back when its command ends. */
            RESERVED
        }
    }

    /**
     * Creates the shares of a window.
     *
     * @param size the number of commands in flight at which the window counts as full.
     * @param freeSlots the room that is left in the cluster client.
     * @param firmOf maps an account to the master whose share it uses.
     */
    public WindowShares(final int size, final IntSupplier freeSlots, final LongUnaryOperator firmOf) {
        this.size = size;
        this.freeSlots = freeSlots;
        this.orderReserve = new SlotReserve(size / 4, firmOf);
        this.riskReserve = new SlotReserve(size / 2, firmOf);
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
     */
    Slots tryTake(final long account, final int commands, final boolean reducesRisk, final boolean isPortFull) {
        if (isPortFull) {
            return take(orderReserve, account, commands, REFUSED);
        }
        final int left = freeSlots.getAsInt() - commands;
        if (left >= size) {
            return COMMON;
        }
        final boolean isOpen = left >= orderReserve.free() + riskReserve.size();
        if (reducesRisk) {
            return isOpen ? COMMON : take(riskReserve, account, commands, REFUSED);
        }
        return take(orderReserve, account, commands, isOpen ? COMMON : REFUSED);
    }

    private static Slots take(
            final SlotReserve reserve, final long account, final int commands, final Slots otherwise) {
        final Runnable release = reserve.tryTake(account, commands);
        return release == null ? otherwise : new Slots(Slots.Kind.RESERVED, release);
    }
}
