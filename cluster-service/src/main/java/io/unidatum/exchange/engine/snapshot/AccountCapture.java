package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountBalances;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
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
    private final AccountBalances.Visitor balanceCopier = this::copyBalance;
    private final BitSet copied;
    private final int end;
    private final long time;
    private int next;

    AccountCapture(
            final ExchangeState state,
            final SnapshotOutput output,
            final SnapshotKey key,
            final SnapshotTotals totals) {
        this.state = state;
        this.output = output;
        this.key = key;
        this.totals = totals;
        accounts = new AccountSnapshotWriter(state, output);
        protections = new ProtectionSnapshotWriter(state, output);
        fees = new FeeSnapshot(state);
        makers = new MakerSnapshot(state);
        next = state.accounts.firstRecord();
        end = state.accounts.endRecord();
        copied = new BitSet(AccountRecords.number(end));
        time = state.time();
    }

    @Override
    public boolean step() {
        if (next == end) {
            return false;
        }
        copyOnce(next);
        next = state.accounts.recordAfter(next);
        return true;
    }

    /**
     * Copies an account and its master into the snapshot. The master is included because a sub-account's orders change
     * the master's rate limit window and trading volume.
     */
    void preserve(final int account) {
        copyOnce(account);
        copyOnce(state.accounts.master(account));
    }

    private void copyOnce(final int account) {
        if (account < end && !copied.get(AccountRecords.number(account))) {
            copied.set(AccountRecords.number(account));
            copy(account);
            state.accounts.forEachBalance(account, balanceCopier);
            copyPositions(account);
        }
    }

    private void copy(final int account) {
        key.set(state.accounts.id(account), 0);
        accounts.account(account, state.deadManTimers.deadline(account));
        protections.connections(account);
        accounts.backEnd(account);
        if (state.deadManTimers.coversFirm(account)) {
            accounts.firmTimer(account);
        }
        if (state.details.volume(account) != null) {
            fees.writeFirm(output, state.details.volume(account));
            fees.writeDays(output, state.details.volume(account), time);
        }
    }

    private void copyBalance(final int account, final int assetSlot, final long available, final long held) {
        final Asset asset = state.assets.inSlot(assetSlot);
        key.set(state.accounts.id(account), asset.id);
        accounts.balance(account, asset);
        totals.onBalance(asset, available, held);
    }

    private void copyPositions(final int account) {
        for (AccountPosition position = state.positions.first(account); position != null; position = position.next()) {
            key.set(state.accounts.id(account), position.instrument.id);
            if (position.hasPositionOrLimits()) {
                protections.position(position);
            }
            if (position.protection() != null) {
                makers.writeTerms(output, position.protection());
                makers.writeFills(output, position.protection(), time);
            }
        }
    }
}
