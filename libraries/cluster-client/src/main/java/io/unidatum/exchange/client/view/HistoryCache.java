package io.unidatum.exchange.client.view;

/**
 * The memory budget for everything that the view keeps beyond the engine's state: closed orders, fills, ended
 * withdrawals, zero balances and blank positions. All accounts share it, and the oldest entry is evicted first.
 *
 * <p>Sizes are upper estimates for a JVM with 8-byte references, and include an entry's share of the indexes.
 */
final class HistoryCache {
    private final long maxBytes;
    private Entry oldest;
    private Entry newest;
    private long bytes;

    /** An evictable item of the view's history. */
    abstract static class Entry {
        private Entry older;
        private Entry newer;
        /** The entry's estimated size, or 0 while it is not in the cache. */
        private int bytes;

        /** Drops the data from the view. The entry has already left the cache. */
        abstract void onEvicted();
    }

    HistoryCache(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    long bytes() {
        return bytes;
    }

    /** Adds an entry that never changes. */
    void add(final int size, final Runnable eviction) {
        final Entry entry = new Entry() {
            @Override
            void onEvicted() {
                eviction.run();
            }
        };
        touch(entry, size);
    }

    /** Makes an entry the newest, adding it if necessary. */
    void touch(final Entry entry, final int size) {
        if (entry.bytes != 0) {
            unlink(entry);
        }
        entry.older = newest;
        if (newest == null) {
            oldest = entry;
        } else {
            newest.newer = entry;
        }
        newest = entry;
        resize(entry, size);
    }

    /** Changes the size of a cached entry, but not its age. */
    void resize(final Entry entry, final int size) {
        bytes += size - entry.bytes;
        entry.bytes = size;
    }

    void evict(final Entry entry) {
        unlink(entry);
        entry.onEvicted();
    }

    /** Evicts entries until the rest fits the budget. */
    void trim() {
        while (bytes > maxBytes) {
            evict(oldest);
        }
    }

    void clear() {
        oldest = null;
        newest = null;
        bytes = 0;
    }

    private void unlink(final Entry entry) {
        if (entry == oldest) {
            oldest = entry.newer;
        } else {
            entry.older.newer = entry.newer;
        }
        if (entry == newest) {
            newest = entry.older;
        } else {
            entry.newer.older = entry.older;
        }
        entry.older = null;
        entry.newer = null;
        resize(entry, 0);
    }
}
