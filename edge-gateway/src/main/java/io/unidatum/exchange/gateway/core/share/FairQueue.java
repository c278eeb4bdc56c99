package io.unidatum.exchange.gateway.core.share;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides which task of a {@link FairPool} runs next. Not thread safe.
 *
 * <p>Each owner has a clock, which a task advances by a multiple of the time that it took. The owner whose clock is
 * furthest behind goes first. No clock falls further behind the present than an allowance, so idle time cannot be saved
 * up.
 *
 * <p>Only while the exchange is trading can a clock pass the present, and its owner then rests. The multiple is such
 * that all busy owners together use a fixed part of the threads.
 */
final class FairQueue<T> {
    static final long ALLOWANCE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A task's time includes its waits. Without this limit, a stall of the database would be paid for long after. */
    static final long MAX_REST_NS = TimeUnit.SECONDS.toNanos(1);

    /** Even without trading, an owner that keeps a thread busy most of the time must come to count as heavy. */
    private static final double UNPACED_MULTIPLE = 2;

    private final Map<Owner, Share<T>> shares = new HashMap<>();
    private final int threads;
    private final double threadsWhileTrading;
    private int running;

    /** One queue of a firm. */
    record Owner(long firm, Lane lane) {}

    /** A task that has been given a thread. */
    record Turn<T>(Owner owner, T task) {}

    private static final class Share<T> {
        private final Deque<T> waiting = new ArrayDeque<>();
        private long clockNs;
        private int running;
        private boolean hasRun;

        /** Whether its last task left it with less than half of its allowance. */
        private boolean isHeavy;

        private Share(final long clockNs) {
            this.clockNs = clockNs;
        }
    }

    /** There must be at least two threads, because heavy owners leave one to the others. */
    FairQueue(final int threads, final double threadsWhileTrading) {
        this.threads = threads;
        this.threadsWhileTrading = threadsWhileTrading;
    }

    void add(final Owner owner, final T task, final long nowNs) {
        shares.computeIfAbsent(owner, absent -> new Share<>(nowNs - ALLOWANCE_NS))
                .waiting
                .add(task);
    }

    /** Returns the task to start, or null if none may start now. Each turn must be ended with {@link #onDone}. */
    Turn<T> poll(final long nowNs) {
        final boolean hasRoomForHeavy = heavyRunning() < threads - 1;
        Map.Entry<Owner, Share<T>> first = null;
        for (final Iterator<Map.Entry<Owner, Share<T>>> all = shares.entrySet().iterator(); all.hasNext(); ) {
            final Map.Entry<Owner, Share<T>> entry = all.next();
            final Share<T> share = entry.getValue();
            if (share.waiting.isEmpty() && share.running == 0 && nowNs - share.clockNs >= ALLOWANCE_NS) {
                all.remove();
            } else if (mayStart(share, hasRoomForHeavy, nowNs)
                    && (first == null || share.clockNs - first.getValue().clockNs < 0)) {
                first = entry;
            }
        }
        if (first == null) {
            return null;
        }
        running++;
        first.getValue().running++;
        return new Turn<>(first.getKey(), first.getValue().waiting.remove());
    }

    /** Charges a turn to its owner. */
    void onDone(final Owner owner, final long startNs, final long nowNs, final boolean isTrading) {
        final Share<T> share = shares.get(owner);
        running--;
        share.running--;
        share.hasRun = true;
        final boolean isPaced = isTrading && owner.lane() != Lane.GATEWAY;
        final double multiple = isPaced ? (othersBusy(share, nowNs) + 1) / threadsWhileTrading : UNPACED_MULTIPLE;
        final long costNs = (long) ((nowNs - startNs) * multiple);
        final long aheadNs = Math.max(share.clockNs - nowNs, startNs - nowNs - ALLOWANCE_NS) + costNs;
        share.clockNs = nowNs + Math.min(aheadNs, isPaced ? MAX_REST_NS : 0);
        share.isHeavy = aheadNs > -ALLOWANCE_NS / 2;
    }

    /** Returns the time until the first waiting owner has rested, or 0 if no waiting owner rests. */
    long restNs(final long nowNs) {
        long shortestNs = 0;
        for (final Share<T> share : shares.values()) {
            final long leftNs = share.clockNs - nowNs;
            if (!share.waiting.isEmpty() && leftNs > 0 && (shortestNs == 0 || leftNs < shortestNs)) {
                shortestNs = leftNs;
            }
        }
        return shortestNs;
    }

    /** Removes and returns all waiting tasks. */
    List<T> drain() {
        final List<T> tasks = shares.values().stream()
                .flatMap(share -> share.waiting.stream())
                .toList();
        shares.values().forEach(share -> share.waiting.clear());
        return tasks;
    }

    /** As in a {@link SlotReserve}, an owner may hold as many threads as remain free. */
    private boolean mayStart(final Share<T> share, final boolean hasRoomForHeavy, final long nowNs) {
        return !share.waiting.isEmpty()
                && share.clockNs - nowNs <= 0
                && share.running < threads - running
                && (hasRoomForHeavy || !share.isHeavy);
    }

    private int heavyRunning() {
        int count = 0;
        for (final Share<T> share : shares.values()) {
            count += share.isHeavy ? share.running : 0;
        }
        return count;
    }

    /** Counts the owners that come back for more, or rest. An occasional reader is forgotten between its tasks. */
    private int othersBusy(final Share<T> own, final long nowNs) {
        int count = 0;
        for (final Share<T> share : shares.values()) {
            final boolean isBusy = share.running > 0 || !share.waiting.isEmpty() || share.clockNs - nowNs > 0;
            count += share != own && share.hasRun && isBusy ? 1 : 0;
        }
        return count;
    }
}
