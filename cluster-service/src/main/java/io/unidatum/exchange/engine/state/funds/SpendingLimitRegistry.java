package io.unidatum.exchange.engine.state.funds;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.trading.AccountOrderLists;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.ArrayUtil;
import org.agrona.collections.IntArrayList;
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
    /** The limits by the numbers that orders store. Number 0 stands for none, and those of lifted limits are reused. */
    private final List<KeySpendingLimit> byNumber = new ArrayList<>();

    private final IntArrayList freeNumbers = new IntArrayList();
    private final AccountRecords accounts;
    private final OrderExtras extras;
    private final AccountOrderLists accountOrders;
    final SnapshotBarrier barrier;

    /** A zero limit for assets in which a limited key has no limit. Nothing is ever charged to it. */
    private final KeySpendingLimit empty = new KeySpendingLimit(this, 1, 0, NO_ACCOUNT, null);

    private int size;
    private boolean isAnyTouched;

    public SpendingLimitRegistry(
            final SnapshotBarrier barrier,
            final AccountRecords accounts,
            final OrderExtras extras,
            final AccountOrderLists accountOrders) {
        this.accounts = accounts;
        this.extras = extras;
        this.accountOrders = accountOrders;
        this.barrier = barrier;
        byNumber.add(null);
        byNumber.add(empty);
    }

    /** Returns the limit that a key's spending of an asset is charged to, or null if the key is unlimited. */
    public KeySpendingLimit of(final int account, final long apiKeyId, final Asset asset) {
        if (!isLimited(account, apiKeyId)) {
            return null;
        }
        final KeySpendingLimit limit = find(apiKeyId, asset);
        return limit == null ? empty : limit;
    }

    /** Whether a key of this account has any spending limit. */
    public boolean isLimited(final int account, final long apiKeyId) {
        return accounts.hasSpendingLimits(account)
                && ofKey(apiKeyId).length != 0
                && ofKey(apiKeyId)[0].account == account;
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

    KeySpendingLimit withNumber(final int number) {
        return byNumber.get(number);
    }

    public int size() {
        return size;
    }

    public KeySpendingLimit create(final int account, final long apiKeyId, final Asset asset) {
        final KeySpendingLimit[] before = ofKey(apiKeyId);
        if (freeNumbers.isEmpty()) {
            freeNumbers.pushInt(byNumber.size());
            byNumber.add(null);
        }
        final KeySpendingLimit limit = new KeySpendingLimit(this, freeNumbers.popInt(), apiKeyId, account, asset);
        byNumber.set(limit.number, limit);
        limit.snapshotNumber(barrier.number());
        byKey.put(apiKeyId, ArrayUtil.add(before, limit));
        accounts.countSpendingLimits(account, 1);
        size++;
        return limit;
    }

    /** Removes all of a key's limits and detaches its open orders from them. */
    public void lift(final int account, final long apiKeyId) {
        final KeySpendingLimit[] own = byKey.remove(apiKeyId);
        if (own == null) {
            return;
        }
        for (int order = accountOrders.first(account); order != NO_ORDER; order = accountOrders.next(order)) {
            final KeySpendingLimit charged = withNumber(extras.spendingLimitNumber(order));
            if (charged != null && charged.apiKeyId == apiKeyId) {
                extras.spendingLimitNumber(barrier.preserveOrder(order), 0);
            }
        }
        for (final KeySpendingLimit limit : own) {
            barrier.preserve(limit);
            byNumber.set(limit.number, null);
            freeNumbers.pushInt(limit.number);
        }
        accounts.countSpendingLimits(account, -own.length);
        size -= own.length;
    }

    void touch(final KeySpendingLimit limit) {
        if (!limit.isTouched) {
            limit.isTouched = true;
            touched.add(limit);
            isAnyTouched = true;
        }
    }

    /** Passes each changed limit to the listener. Called at the end of a command. */
    public void announce(final Listener listener) {
        touched.sort(BY_KEY_AND_ASSET);
        for (int i = 0; i < touched.size(); i++) {
            final KeySpendingLimit limit = touched.get(i);
            limit.isTouched = false;
            if (limit.reserved() != limit.announcedReserved) {
                limit.announcedReserved = limit.reserved();
                listener.changed(limit);
            }
        }
        touched.clear();
        isAnyTouched = false;
    }

    /** Whether {@link #announce} has anything to do. */
    public boolean isAnyTouched() {
        return isAnyTouched;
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
