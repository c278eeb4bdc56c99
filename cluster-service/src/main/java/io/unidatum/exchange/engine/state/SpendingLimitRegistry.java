package io.unidatum.exchange.engine.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.ArrayUtil;
import org.agrona.collections.Long2ObjectHashMap;

/** Holds the spending limits of all API keys, and tracks those modified by the current command. */
public final class SpendingLimitRegistry {
    /** Receives the limits that a command has changed. */
    public interface Listener {
        void changed(KeySpendingLimit limit);
    }

    private static final Comparator<KeySpendingLimit> BY_KEY_AND_ASSET = Comparator.<KeySpendingLimit>comparingLong(
                    limit -> limit.apiKeyId)
            .thenComparingInt(limit -> limit.asset.id);
    private static final KeySpendingLimit[] NONE = {};

    private final Long2ObjectHashMap<KeySpendingLimit[]> byKey = new Long2ObjectHashMap<>();
    private final List<KeySpendingLimit> touched = new ArrayList<>();
    private final AccountOrderLists accountOrders;
    final SnapshotBarrier barrier;

    /** A zero limit for assets in which a limited key has no limit. Nothing is ever charged to it. */
    private final KeySpendingLimit empty = new KeySpendingLimit(this, 0, null, null);

    private int size;

    SpendingLimitRegistry(final SnapshotBarrier barrier, final AccountOrderLists accountOrders) {
        this.accountOrders = accountOrders;
        this.barrier = barrier;
    }

    /** Returns the limit that a key's spending of an asset is charged to, or null if the key is unlimited. */
    public KeySpendingLimit of(final Account account, final long apiKeyId, final Asset asset) {
        if (!isLimited(account, apiKeyId)) {
            return null;
        }
        final KeySpendingLimit limit = find(apiKeyId, asset);
        return limit == null ? empty : limit;
    }

    /** Whether a key of this account has any spending limit. */
    public boolean isLimited(final Account account, final long apiKeyId) {
        return account.spendingLimitCount != 0 && ofKey(apiKeyId).length != 0 && ofKey(apiKeyId)[0].account == account;
    }

    /** Returns the key's limit for an asset, or null if it has none. */
    public KeySpendingLimit find(final long apiKeyId, final Asset asset) {
        for (final KeySpendingLimit limit : ofKey(apiKeyId)) {
            if (limit.asset == asset) {
                return limit;
            }
        }
        return null;
    }

    public int countOf(final long apiKeyId) {
        return ofKey(apiKeyId).length;
    }

    public int size() {
        return size;
    }

    public KeySpendingLimit create(final Account account, final long apiKeyId, final Asset asset) {
        final KeySpendingLimit[] before = ofKey(apiKeyId);
        final KeySpendingLimit limit = new KeySpendingLimit(this, apiKeyId, account, asset);
        limit.snapshotNumber = barrier.number;
        byKey.put(apiKeyId, ArrayUtil.add(before, limit));
        account.spendingLimitCount++;
        size++;
        return limit;
    }

    /** Removes all of a key's limits and detaches its open orders from them. */
    public void lift(final Account account, final long apiKeyId) {
        final KeySpendingLimit[] own = byKey.remove(apiKeyId);
        if (own == null) {
            return;
        }
        for (final KeySpendingLimit limit : own) {
            barrier.preserve(limit);
        }
        account.spendingLimitCount -= own.length;
        size -= own.length;
        for (EngineOrder order = accountOrders.first(account); order != null; order = accountOrders.next(order)) {
            if (order.spendingLimit != null && order.spendingLimit.apiKeyId == apiKeyId) {
                barrier.preserve(order);
                order.spendingLimit = null;
            }
        }
    }

    void touch(final KeySpendingLimit limit) {
        if (!limit.isTouched) {
            limit.isTouched = true;
            touched.add(limit);
        }
    }

    /** Passes each changed limit to the listener. Called at the end of a command. */
    public void announce(final Listener listener) {
        if (!touched.isEmpty()) {
            announceTouched(listener);
        }
    }

    private void announceTouched(final Listener listener) {
        touched.sort(BY_KEY_AND_ASSET);
        for (int i = 0; i < touched.size(); i++) {
            final KeySpendingLimit limit = touched.get(i);
            limit.isTouched = false;
            if (limit.reserved != limit.announcedReserved) {
                limit.announcedReserved = limit.reserved;
                listener.changed(limit);
            }
        }
        touched.clear();
    }

    /** Returns a new list of all limits, sorted by key and asset. */
    public List<KeySpendingLimit> sorted() {
        return byKey.values().stream()
                .flatMap(Arrays::stream)
                .sorted(BY_KEY_AND_ASSET)
                .toList();
    }

    public KeySpendingLimit[] ofKey(final long apiKeyId) {
        final KeySpendingLimit[] own = byKey.get(apiKeyId);
        return own == null ? NONE : own;
    }
}
