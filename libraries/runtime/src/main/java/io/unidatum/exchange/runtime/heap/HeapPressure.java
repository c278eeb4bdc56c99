package io.unidatum.exchange.runtime.heap;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Decides from the results of garbage collections whether a process is starved of heap. Usage between collections is
 * not meaningful, because it includes garbage. Thread safe.
 */
final class HeapPressure {
    private static final double FULL_HEAP = 0.9;
    private static final double FULL_OLD_GENERATION = 0.95;

    /**
     * The number of consecutive collections that must leave the heap nearly full before the process counts as starved.
     * One is not enough, because a concurrent collector does not free objects allocated while it runs.
     */
    private static final int STARVED_COLLECTIONS = 3;

    private final long maxBytes;
    private volatile long liveBytes;
    private volatile long futileCollections;

    HeapPressure(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Subscribes to this JVM's collections, and runs the listener after each. */
    void follow(final Runnable listener) {
        final List<String> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getName)
                .toList();
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            // ZGC and Shenandoah report the pauses within a cycle separately, without sizes.
            if (!collector.getName().endsWith("Pauses") && collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener(
                        (notification, unused) -> {
                            onNotification(notification, pools);
                            listener.run();
                        },
                        null,
                        null);
            }
        }
    }

    private void onNotification(final Notification notification, final List<String> pools) {
        final GarbageCollectionNotificationInfo info =
                GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
        final List<MemoryUsage> after = pools.stream()
                .map(info.getGcInfo().getMemoryUsageAfterGc()::get)
                .toList();
        final MemoryUsage old = Collections.max(after, Comparator.comparingLong(MemoryUsage::getMax));
        onCollection(
                after.stream().mapToLong(MemoryUsage::getUsed).sum(),
                info.getGcAction().contains("major") && old.getUsed() > FULL_OLD_GENERATION * old.getMax());
    }

    /**
     * Records the result of a collection.
     *
     * @param isOldGenerationFull whether a full collection has left no room to promote objects. The serial collector
     *     then stops the process for one full collection after another, although a third of the heap is free.
     */
    synchronized void onCollection(final long usedBytes, final boolean isOldGenerationFull) {
        liveBytes = usedBytes;
        futileCollections = isOldGenerationFull || usedBytes > FULL_HEAP * maxBytes ? futileCollections + 1 : 0;
    }

    /** The bytes in use after the last collection, which is an upper bound of the live data. */
    long liveBytes() {
        return liveBytes;
    }

    boolean isStarved() {
        return futileCollections >= STARVED_COLLECTIONS;
    }
}
