package io.unidatum.exchange.client.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * A hash map for millions of {@code long} keys. It grows one shard at a time, so that no insertion rehashes all entries
 * or allocates a huge array. Not thread safe.
 */
public final class ShardedMap<V> {
    private static final int SHARDS = 256;
    /** Runs of consecutive keys share a shard. Otherwise, all shards would fill up and grow at the same moment. */
    private static final int RUN_BITS = 8;

    private static final int INITIAL_CAPACITY = 8;

    private final List<Long2ObjectHashMap<V>> shards = new ArrayList<>(Collections.nCopies(SHARDS, null));

    /** Returns the key's value, or null if it has none. */
    public V get(final long key) {
        final Long2ObjectHashMap<V> shard = shards.get(indexOf(key));
        return shard == null ? null : shard.get(key);
    }

    /** Sets the key's value. Returns the previous one, or null if it had none. */
    public V put(final long key, final V value) {
        final int index = indexOf(key);
        if (shards.get(index) == null) {
            shards.set(index, new Long2ObjectHashMap<>(INITIAL_CAPACITY, Hashing.DEFAULT_LOAD_FACTOR, false));
        }
        return shards.get(index).put(key, value);
    }

    void remove(final long key) {
        final Long2ObjectHashMap<V> shard = shards.get(indexOf(key));
        if (shard != null) {
            shard.remove(key);
        }
    }

    /** Returns the values in no particular order. */
    Stream<V> values() {
        return shards.stream().filter(Objects::nonNull).flatMap(shard -> shard.values().stream());
    }

    /** Removes all entries and releases their memory. */
    void clear() {
        Collections.fill(shards, null);
    }

    private static int indexOf(final long key) {
        return Hashing.hash(key >>> RUN_BITS, SHARDS - 1);
    }
}
