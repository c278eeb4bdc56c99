package io.unidatum.exchange.engine.state.funds;

import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import io.unidatum.exchange.engine.state.assets.Asset;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The withdrawal totals of the current UTC day in cluster time, by account and asset. Fees and failed withdrawals are
 * excluded. The totals are reset lazily, on first use in a new day.
 */
public final class WithdrawalDays {
    /** The account and asset that a daily total belongs to. */
    public record Key(long account, int assetId) implements Comparable<Key>, SnapshotBarrier.Item {
        @Override
        public int compareTo(final Key other) {
            return account != other.account
                    ? Long.compare(account, other.account)
                    : Integer.compare(assetId, other.assetId);
        }
    }

    private static final long DAY_NS = 86_400_000_000_000L;

    private final SnapshotBarrier barrier;
    private final AccountRecords accounts;
    private NavigableMap<Key, Long> amounts = new TreeMap<>();
    private long day;

    WithdrawalDays(final SnapshotBarrier barrier, final AccountRecords accounts) {
        this.accounts = accounts;
        this.barrier = barrier;
    }

    /** Converts a cluster time in nanoseconds to the number of days since 1970-01-01. */
    public static long dayOf(final long time) {
        return time / DAY_NS;
    }

    /** Returns the amount that an account has requested so far in the current day. */
    public long amount(final int account, final Asset asset, final long now) {
        goTo(now);
        return amounts.getOrDefault(new Key(accounts.id(account), asset.id), 0L);
    }

    /** Sets an account's total for the current day. */
    public void set(final long account, final int assetId, final long amount, final long now) {
        goTo(now);
        barrier.preserve(new Key(account, assetId));
        if (amount == 0) {
            amounts.remove(new Key(account, assetId));
        } else {
            amounts.put(new Key(account, assetId), amount);
        }
    }

    /** Returns the non-zero totals of the current day, sorted by account and asset. */
    public NavigableMap<Key, Long> amounts(final long now) {
        return dayOf(now) == day ? amounts : Collections.emptyNavigableMap();
    }

    private void goTo(final long now) {
        if (dayOf(now) != day) {
            day = dayOf(now);
            // Replace the map instead of clearing it, because a snapshot in progress may still be reading it.
            amounts = new TreeMap<>();
        }
    }
}
