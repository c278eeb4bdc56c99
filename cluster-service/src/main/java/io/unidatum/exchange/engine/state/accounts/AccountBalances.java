package io.unidatum.exchange.engine.state.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_CELL;

import io.unidatum.exchange.engine.state.assets.Asset;

/**
 * The available and held balances of the accounts. Four balances of an account are cells of its own record, where
 * finding one costs no further cache miss. Any others are {@link FurtherBalances}, which are freed when they become
 * zero. A balance is addressed by its cell, or by the complement of its further record.
 */
public abstract class AccountBalances extends AccountRecords {
    /** Receives the balances of an account. */
    @FunctionalInterface
    public interface Visitor {
        void onBalance(int account, int assetSlot, long available, long held);
    }

    private final FurtherBalances further = new FurtherBalances(details);
    private long totalBalanceCount;

    AccountBalances() {}

    /** The number of balances of all accounts that are not zero. */
    public long totalBalanceCount() {
        return totalBalanceCount;
    }

    public boolean holds(final int account, final Asset asset) {
        return !isZero(balance(account, asset.slot));
    }

    public long available(final int account, final Asset asset) {
        return availableAt(balance(account, asset.slot));
    }

    public long held(final int account, final Asset asset) {
        return heldAt(balance(account, asset.slot));
    }

    /** Returns the address of a balance. It is valid until the total of one of the account's balances changes. */
    public int balance(final int account, final int assetSlot) {
        final long matches = cellsOf(account, assetSlot);
        return matches == 0 ? furtherBalance(account, assetSlot) : firstCell(account, matches);
    }

    public long availableAt(final int balance) {
        return balance >= 0 ? availableIn(balance) : further.available(~balance);
    }

    public long heldAt(final int balance) {
        return balance >= 0 ? heldIn(balance) : further.held(~balance);
    }

    /** Visits the balances of an account that are not zero, in no particular order. Does not allocate. */
    public void forEachBalance(final int account, final Visitor visitor) {
        for (int i = 0; i < CELLS; i++) {
            final int cell = cellAt(account, i);
            if (!isZero(cell)) {
                visitor.onBalance(account, assetSlotAt(account, i), availableAt(cell), heldAt(cell));
            }
        }
        further.forEach(account, visitor);
    }

    /** Moves an amount from the available balance to the held balance. A negative amount releases held funds. */
    public void hold(final int account, final Asset asset, final long amount) {
        holdAt(balance(account, asset.slot), amount);
    }

    /** As {@link #hold}, for a balance whose address is known. The balance must cover the amount. */
    public void holdAt(final int balance, final long amount) {
        assert balance != NO_CELL || amount == 0 : "there is no balance to hold";
        setAmounts(balance, availableAt(balance) - amount, heldAt(balance) + amount);
    }

    /** Adjusts the available balance. The caller must ensure that it does not become negative. */
    public void addAvailable(final int account, final Asset asset, final long amount) {
        addToBalance(account, asset.slot, amount, 0);
    }

    public void takeHeld(final int account, final Asset asset, final long amount) {
        addToBalance(account, asset.slot, 0, -amount);
    }

    /** Adjusts both parts of a balance. The caller must ensure that neither becomes negative. */
    public void addToBalance(final int account, final int assetSlot, final long toAvailable, final long toHeld) {
        final int balance = balance(account, assetSlot);
        final long available = availableAt(balance);
        final long held = heldAt(balance);
        if (available + held == 0 || available + held + toAvailable + toHeld == 0) {
            beginOrEnd(account, assetSlot, available + toAvailable, held + toHeld);
        } else {
            setAmounts(balance, available + toAvailable, held + toHeld);
        }
    }

    /** Sets a balance that was zero or becomes zero. */
    private void beginOrEnd(final int account, final int assetSlot, final long available, final long held) {
        final int balance = balance(account, assetSlot);
        final int change = (available + held == 0 ? 0 : 1) - (isZero(balance) ? 0 : 1);
        if (change == 0) {
            return;
        }
        countBalances(account, change);
        totalBalanceCount += change;
        if (balance < 0) {
            further.remove(account, assetSlot);
        } else {
            setAmounts(balance == NO_CELL ? insert(account, assetSlot) : balance, available, held);
        }
    }

    private int insert(final int account, final int assetSlot) {
        for (int i = 0; i < CELLS; i++) {
            if (isZero(cellAt(account, i))) {
                assetSlotAt(account, i, assetSlot);
                return cellAt(account, i);
            }
        }
        return ~further.insert(account, assetSlot);
    }

    private int furtherBalance(final int account, final int assetSlot) {
        final int record = further.find(account, assetSlot);
        return record == NONE ? NO_CELL : ~record;
    }

    private void setAmounts(final int balance, final long available, final long held) {
        if (balance >= 0) {
            setCell(balance, available, held);
        } else {
            further.amounts(~balance, available, held);
        }
    }

    private boolean isZero(final int balance) {
        return (availableAt(balance) | heldAt(balance)) == 0;
    }
}
