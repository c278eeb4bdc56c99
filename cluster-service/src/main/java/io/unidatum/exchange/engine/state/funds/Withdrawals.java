package io.unidatum.exchange.engine.state.funds;

import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import io.unidatum.exchange.engine.state.assets.Asset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;

/** The withdrawal rules of each asset and all open withdrawals. Finished withdrawals are not kept. */
public final class Withdrawals {
    public final WithdrawalDays days;

    private final Map<Integer, WithdrawalRules> rules = new TreeMap<>();
    private final Long2ObjectHashMap<Withdrawal> open = new Long2ObjectHashMap<>();
    private final SnapshotBarrier barrier;
    private final AccountDetails details;
    private long nextId = 1;

    public Withdrawals(final SnapshotBarrier barrier, final AccountRecords accounts) {
        this.details = accounts.details;
        this.barrier = barrier;
        days = new WithdrawalDays(barrier, accounts);
    }

    public long nextId() {
        return nextId;
    }

    public void nextId(final long value) {
        nextId = value;
    }

    /** Returns an asset's rules, or {@link WithdrawalRules#NONE} if none have been set. */
    public WithdrawalRules rules(final Asset asset) {
        return rules.getOrDefault(asset.id, WithdrawalRules.NONE);
    }

    public void rules(final Asset asset, final WithdrawalRules value) {
        rules.put(asset.id, value);
    }

    /** The rules that have been set, by ascending asset id. */
    public Map<Integer, WithdrawalRules> rules() {
        return rules;
    }

    public int size() {
        return open.size();
    }

    /** The open withdrawal with an id; null if there is none. */
    public Withdrawal get(final long id) {
        return open.get(id);
    }

    /** Adds an open withdrawal. The caller places its hold. */
    public void add(final Withdrawal withdrawal) {
        open.put(withdrawal.id(), withdrawal);
        details.countWithdrawals(withdrawal.account(), 1);
    }

    /** Removes a withdrawal that has completed or failed. */
    public void remove(final Withdrawal withdrawal) {
        barrier.preserveAccount(withdrawal.account());
        open.remove(withdrawal.id());
        details.countWithdrawals(withdrawal.account(), -1);
    }

    /** Returns a new list of the open withdrawals, in no particular order. */
    public List<Withdrawal> all() {
        return new ArrayList<>(open.values());
    }

    /** Returns a new list of the open withdrawals, sorted by id. */
    public List<Withdrawal> sorted() {
        final List<Withdrawal> all = all();
        all.sort(Comparator.comparingLong(Withdrawal::id));
        return all;
    }

    public long takeId() {
        return nextId++;
    }

    /** Makes sure that the next withdrawal gets at least this id. */
    public void raiseNextId(final long id) {
        nextId = Math.max(nextId, id);
    }
}
