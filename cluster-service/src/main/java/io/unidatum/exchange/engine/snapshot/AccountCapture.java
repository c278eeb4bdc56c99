package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.AccountPosition;
import io.unidatum.exchange.engine.state.Asset;
import io.unidatum.exchange.engine.state.Balances;
import io.unidatum.exchange.engine.state.ExchangeState;
import java.util.BitSet;

/** Copies each account into a snapshot once, with its balances, positions, connections and trading volume. */
final class AccountCapture implements SnapshotCapture.Scan {
    private final ExchangeState state;
    private final SnapshotOutput output;
    private final SnapshotKey key;
    private final SnapshotTotals totals;
    private final AccountSnapshotWriter accounts;
    private final ProtectionSnapshotWriter protections;
    private final FeeSnapshot fees;
    private final MakerSnapshot makers;
    private final BitSet copied;
    private final int count;
    private final long time;
    private int nextSlot;

    AccountCapture(
            final ExchangeState state,
            final SnapshotOutput output,
            final SnapshotKey key,
            final SnapshotTotals totals) {
        this.state = state;
        this.output = output;
        this.key = key;
        this.totals = totals;
        accounts = new AccountSnapshotWriter(output);
        protections = new ProtectionSnapshotWriter(output);
        fees = new FeeSnapshot(state);
        makers = new MakerSnapshot(state);
        count = state.accounts.size();
        copied = new BitSet(count);
        time = state.time;
    }

    @Override
    public boolean step() {
        if (nextSlot == count) {
            return false;
        }
        copyOnce(state.accounts.inSlot(nextSlot++));
        return true;
    }

    /**
     * Copies an account and its master into the snapshot. The master is included because a sub-account's orders change
     * the master's rate limit window and trading volume.
     */
    void preserve(final Account account) {
        copyOnce(account);
        copyOnce(account.master);
    }

    private void copyOnce(final Account account) {
        if (account.slot < count && !copied.get(account.slot)) {
            copied.set(account.slot);
            copy(account);
            copyBalances(account);
            copyPositions(account);
        }
    }

    private void copy(final Account account) {
        key.set(account.id, 0);
        accounts.account(account, state.deadlines.deadManTimers.time(account));
        protections.connections(account);
        if (account.deadManCoversFirm) {
            accounts.firmTimer(account);
        }
        if (account.volume != null) {
            fees.writeFirm(output, account.volume);
            fees.writeDays(output, account.volume, time);
        }
    }

    private void copyBalances(final Account account) {
        for (int place = account.firstBalance(); place != Balances.END; place = account.nextBalance(place)) {
            final Asset asset = state.assets.inSlot(account.assetSlotAt(place));
            key.set(account.id, asset.id);
            accounts.balance(account, asset);
            totals.onBalance(asset, account.availableAt(place), account.heldAt(place));
        }
    }

    private void copyPositions(final Account account) {
        for (AccountPosition position = account.firstPosition; position != null; position = position.next) {
            key.set(account.id, position.instrument.id);
            if (position.hasPositionOrLimits()) {
                protections.position(position);
            }
            if (position.protection != null) {
                makers.writeTerms(output, position.protection);
                makers.writeFills(output, position.protection, time);
            }
        }
    }
}
