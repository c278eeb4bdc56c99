package io.unidatum.exchange.gateway.core.share;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;

/** Bounds a queue. Three quarters of its slots are open to all, and the rest are a {@link SlotReserve}. Thread safe. */
public final class QueueSlots {
    private final SlotReserve reserve;
    private final AtomicInteger open;
    private final Runnable releaseOpen;

    /** {@code firmOf} maps an account to the master whose share it uses. */
    public QueueSlots(final int size, final LongUnaryOperator firmOf) {
        reserve = new SlotReserve(size / 4, firmOf);
        open = new AtomicInteger(size - reserve.size());
        releaseOpen = open::incrementAndGet;
    }

    /** Takes a slot for an account. Returns the action that gives it back, or null if its firm holds too many. */
    public Runnable tryTake(final long account) {
        return open.getAndUpdate(free -> Math.max(0, free - 1)) > 0 ? releaseOpen : reserve.tryTake(account, 1);
    }
}
