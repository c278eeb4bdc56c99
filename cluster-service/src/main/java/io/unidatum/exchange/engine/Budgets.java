package io.unidatum.exchange.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.ArrayUtil;
import org.agrona.collections.Long2ObjectHashMap;

/** The spending limits of all API keys, and which of them the present command has touched. */
final class Budgets {
    private static final Comparator<Budget> BY_KEY_AND_ASSET =
            Comparator.<Budget>comparingLong(budget -> budget.apiKeyId).thenComparingInt(budget -> budget.asset.id);
    private static final Budget[] NONE = {};

    private final Long2ObjectHashMap<Budget[]> byKey = new Long2ObjectHashMap<>();
    private final List<Budget> touched = new ArrayList<>();

    /** For assets that a limited key has no limit for. It covers nothing, so nothing is ever charged to it. */
    private final Budget empty = new Budget(this, 0, null, null);

    private int size;

    /** What a key's spending of an asset counts against; null if the key may spend without limit. */
    Budget of(final Account account, final long apiKeyId, final Asset asset) {
        if (!isLimited(account, apiKeyId)) {
            return null;
        }
        final Budget budget = find(apiKeyId, asset);
        return budget == null ? empty : budget;
    }

    /** Whether a key of this account has any spending limit. */
    boolean isLimited(final Account account, final long apiKeyId) {
        return account.limitedKeys != 0 && ofKey(apiKeyId).length != 0 && ofKey(apiKeyId)[0].account == account;
    }

    /** Null if the key has no limit for this asset. */
    Budget find(final long apiKeyId, final Asset asset) {
        for (final Budget budget : ofKey(apiKeyId)) {
            if (budget.asset == asset) {
                return budget;
            }
        }
        return null;
    }

    int countOf(final long apiKeyId) {
        return ofKey(apiKeyId).length;
    }

    boolean isFull() {
        return size >= EngineLimits.MAX_SPENDING_LIMITS;
    }

    Budget create(final Account account, final long apiKeyId, final Asset asset) {
        final Budget[] before = ofKey(apiKeyId);
        final Budget budget = new Budget(this, apiKeyId, account, asset);
        byKey.put(apiKeyId, ArrayUtil.add(before, budget));
        account.limitedKeys += before.length == 0 ? 1 : 0;
        size++;
        return budget;
    }

    /** Forgets a key's limits; its open orders count against nothing from now on. */
    void lift(final Account account, final long apiKeyId) {
        final Budget[] own = byKey.remove(apiKeyId);
        if (own == null) {
            return;
        }
        account.limitedKeys--;
        size -= own.length;
        for (EngineOrder order = account.firstOrder; order != null; order = order.nextOfAccount) {
            if (order.budget != null && order.budget.apiKeyId == apiKeyId) {
                order.budget = null;
            }
        }
    }

    void touch(final Budget budget) {
        if (!budget.isTouched) {
            budget.isTouched = true;
            touched.add(budget);
        }
    }

    /** Ends a command: writes one event for each budget that it has changed. */
    void announce(final SpendingEvents events) {
        if (touched.isEmpty()) {
            return;
        }
        touched.sort(BY_KEY_AND_ASSET);
        for (int i = 0; i < touched.size(); i++) {
            final Budget budget = touched.get(i);
            budget.isTouched = false;
            if (budget.reserved != budget.announcedReserved) {
                budget.announcedReserved = budget.reserved;
                events.changed(budget);
            }
        }
        touched.clear();
    }

    /** All of them by key and asset, in a new list. */
    List<Budget> sorted() {
        return byKey.values().stream()
                .flatMap(Arrays::stream)
                .sorted(BY_KEY_AND_ASSET)
                .toList();
    }

    private Budget[] ofKey(final long apiKeyId) {
        final Budget[] own = byKey.get(apiKeyId);
        return own == null ? NONE : own;
    }
}
