package io.unidatum.exchange.engine.snapshot;

import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.BiConsumer;

/** Copies a map of immutable values as it was when a snapshot began. Each entry is copied exactly once. */
final class SortedMapCapture<K extends Comparable<K>, V> implements SnapshotCapture.Scan {
    /** The keys that changed before the scan reached them. The scan skips these keys. */
    private final Set<K> preserved = new HashSet<>();

    private final NavigableMap<K, V> map;
    private final BiConsumer<K, V> copier;
    private K scanned;
    private boolean isComplete;

    SortedMapCapture(final NavigableMap<K, V> map, final BiConsumer<K, V> copier) {
        this.map = map;
        this.copier = copier;
    }

    @Override
    public boolean step() {
        final Map.Entry<K, V> entry = scanned == null ? map.firstEntry() : map.higherEntry(scanned);
        if (entry == null) {
            isComplete = true;
            return false;
        }
        scanned = entry.getKey();
        if (!preserved.remove(scanned)) {
            copier.accept(scanned, entry.getValue());
        }
        return true;
    }

    /** Call this before a key is added, replaced or removed. */
    void preserve(final K key) {
        final boolean isAhead = !isComplete && (scanned == null || key.compareTo(scanned) > 0);
        if (isAhead && preserved.add(key) && map.containsKey(key)) {
            copier.accept(key, map.get(key));
        }
    }
}
