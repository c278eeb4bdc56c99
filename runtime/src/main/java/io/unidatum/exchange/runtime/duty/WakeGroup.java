package io.unidatum.exchange.runtime.duty;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The threads of a process that hand work to each other through shared memory. Each waits by a strategy of this group:
 * whoever has worked wakes those that wait. Thread safe.
 */
public final class WakeGroup {
    private static final long HURRY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private volatile WakingIdle[] members = {};
    private volatile long hurriedUntilNs = System.nanoTime();

    /**
     * Makes the strategy of one more thread.
     *
     * @return a strategy for that thread alone.
     */
    public IdleStrategy newMember() {
        return newMember(() -> 0);
    }

    /**
     * Makes the strategy of one more thread, which does not answer anybody at once.
     *
     * @param restNs how long it sleeps after work, ns, to take what has come meanwhile in one go; asked each time.
     * @return a strategy for that thread alone.
     */
    public IdleStrategy newMember(final LongSupplier restNs) {
        return add(new ParkingIdle(this, restNs));
    }

    /**
     * Makes the strategy of one more thread, whose work comes with a position that moves. Between two duty cycles it is
     * woken only if that has moved, or in a {@link #hurry}: anything else it finds when its wait ends, within 10 ms.
     *
     * @param restNs as for {@link #newMember(LongSupplier)}.
     * @param position asked by any thread of the group.
     * @return a strategy for that thread alone.
     */
    public IdleStrategy newMember(final LongSupplier restNs, final LongSupplier position) {
        return add(new ParkingIdle(this, restNs).following(position));
    }

    /** Wakes all threads and keeps their waits short for a moment: for steps of which nobody tells them. */
    public void hurry() {
        hurriedUntilNs = System.nanoTime() + HURRY_NS;
        wakeOthers(null);
    }

    boolean isHurried(final long nowNs) {
        return nowNs - hurriedUntilNs < 0;
    }

    <T extends WakingIdle> T add(final T member) {
        synchronized (this) {
            final WakingIdle[] extended = Arrays.copyOf(members, members.length + 1);
            extended[members.length] = member;
            members = extended;
        }
        return member;
    }

    void wakeOthers(final WakingIdle self) {
        for (final WakingIdle member : members) {
            if (member != self) {
                member.wake();
            }
        }
    }
}
