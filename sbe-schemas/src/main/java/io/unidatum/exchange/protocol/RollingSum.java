package io.unidatum.exchange.protocol;

import java.util.Arrays;

/** Sums amounts over a sliding window of time slots. Sums saturate at {@code Long.MAX_VALUE}. */
public class RollingSum {
    private final long[] amounts;
    private long lastSlot;

    /** Creates a window that covers the latest slot and {@code earlierSlots} slots before it. */
    public RollingSum(final int earlierSlots) {
        amounts = new long[earlierSlots + 1];
    }

    /** Adds a positive amount. The slot number must not decrease between calls. */
    public final void add(final long slot, final long amount) {
        for (long next = Math.max(lastSlot + 1, slot - amounts.length + 1); next <= slot; next++) {
            amounts[index(next)] = 0;
        }
        lastSlot = slot;
        amounts[index(slot)] = plus(amounts[index(slot)], amount);
    }

    /** Returns the sum of the slots between {@code from} and {@code to}, inclusive. */
    public final long sum(final long from, final long to) {
        long sum = 0;
        for (long slot = Math.max(from, lastSlot - amounts.length + 1); slot <= Math.min(to, lastSlot); slot++) {
            sum = plus(sum, amounts[index(slot)]);
        }
        return sum;
    }

    public final void clear() {
        Arrays.fill(amounts, 0);
    }

    private int index(final long slot) {
        return Math.floorMod(slot, amounts.length);
    }

    private static long plus(final long a, final long b) {
        return a + b < 0 ? Long.MAX_VALUE : a + b;
    }
}
