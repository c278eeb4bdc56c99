package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.engine.state.AccountRecords.NO_CELL;

import io.unidatum.exchange.engine.base.RecordTable;
import org.agrona.collections.Int2IntHashMap;

/**
 * The available and held balances of all accounts. Four balances of an account are cells of its own record, where
 * finding one costs no further cache miss; see {@link AccountRecords}. Any further ones are records of this table,
 * which are freed when they become zero.
 *
 * <pre>
 * word
 *      +-------------------------------------------------------------+
 *   0  | available                                                   |
 *   1  | held                                                        |
 *      +-------------------------------------------------------------+
 * </pre>
 *
 * <p>A balance is addressed by its cell, or by the complement of its record here.
 */
public final class Balances extends RecordTable {
    /** Receives the balances of an account. */
    @FunctionalInterface
    public interface Visitor {
        void onBalance(int account, int assetSlot, long available, long held);
    }

    private static final int AVAILABLE = 0;
    private static final int HELD = 1;
    private static final int WORDS = 2;

    /** An index of up to this many entries never shrinks, so emptying and refilling a balance allocates nothing. */
    private static final int SMALL_INDEX = 16;

    private static final int SHRINK_RATIO = 8;

    private final AccountRecords accounts;
    private final AccountDetails details;
    private long size;

    Balances(final AccountRecords accounts) {
        super(WORDS);
        this.accounts = accounts;
        this.details = accounts.details;
    }

    /** The number of balances of all accounts that are not zero. */
    long size() {
        return size;
    }

    /** The number of assets in which an account's balance is not zero. */
    public int count(final int account) {
        return accounts.balanceCount(account);
    }

    public boolean holds(final int account, final Asset asset) {
        return !isZero(find(account, asset));
    }

    public long available(final int account, final Asset asset) {
        return availableAt(find(account, asset));
    }

    public long held(final int account, final Asset asset) {
        return heldAt(find(account, asset));
    }

    /** Returns the address of a balance, for reading both of its parts. Any change can invalidate it. */
    public int find(final int account, final Asset asset) {
        final int cell = accounts.cellOf(account, asset.slot);
        return cell == NO_CELL ? findFurther(account, asset) : cell;
    }

    public long availableAt(final int balance) {
        return balance >= 0 ? accounts.availableIn(balance) : get(~balance, AVAILABLE);
    }

    public long heldAt(final int balance) {
        return balance >= 0 ? accounts.heldIn(balance) : get(~balance, HELD);
    }

    /** Visits the balances of an account that are not zero, in no particular order. Does not allocate. */
    public void forEach(final int account, final Visitor visitor) {
        for (int i = 0; i < AccountRecords.CELLS; i++) {
            final int cell = accounts.cellAt(account, i);
            if (!isZero(cell)) {
                visitor.onBalance(account, accounts.assetSlotAt(account, i), availableAt(cell), heldAt(cell));
            }
        }
        final Int2IntHashMap further = details.furtherBalances(account);
        if (further == null) {
            return;
        }
        for (final Int2IntHashMap.EntryIterator entries = further.entrySet().iterator(); entries.hasNext(); ) {
            entries.next();
            final int record = entries.getIntValue();
            visitor.onBalance(account, entries.getIntKey(), get(record, AVAILABLE), get(record, HELD));
        }
    }

    /** Adjusts the available balance. The caller must ensure that it does not become negative. */
    public void addAvailable(final int account, final Asset asset, final long amount) {
        add(account, asset, amount, 0);
    }

    /** Moves an amount from the available balance to the held balance. A negative amount releases held funds. */
    public void hold(final int account, final Asset asset, final long amount) {
        add(account, asset, -amount, amount);
    }

    public void takeHeld(final int account, final Asset asset, final long amount) {
        add(account, asset, 0, -amount);
    }

    /** Adjusts both parts of a balance. The caller must ensure that neither becomes negative. */
    public void add(final int account, final Asset asset, final long toAvailable, final long toHeld) {
        final int cell = accounts.cellOf(account, asset.slot);
        if (cell == NO_CELL) {
            addFurther(account, asset, toAvailable, toHeld);
        } else {
            addAt(account, cell, toAvailable, toHeld);
        }
    }

    private void addAt(final int account, final int balance, final long toAvailable, final long toHeld) {
        final long available = availableAt(balance);
        final long held = heldAt(balance);
        if (balance >= 0) {
            accounts.setCell(balance, available + toAvailable, held + toHeld);
        } else {
            set(~balance, AVAILABLE, available + toAvailable);
            set(~balance, HELD, held + toHeld);
        }
        final long before = available + held;
        final long change = toAvailable + toHeld;
        if (change != 0 && (before == 0 || before == -change)) {
            recount(account, before == 0 ? 1 : -1);
        }
    }

    private void recount(final int account, final int change) {
        accounts.countBalances(account, change);
        size += change;
    }

    private int findFurther(final int account, final Asset asset) {
        final Int2IntHashMap further = details.furtherBalances(account);
        final int record = further == null ? NONE : further.get(asset.slot);
        return record == NONE ? NO_CELL : ~record;
    }

    private void addFurther(final int account, final Asset asset, final long toAvailable, final long toHeld) {
        if ((toAvailable | toHeld) == 0) {
            return;
        }
        final int known = findFurther(account, asset);
        final int balance = known == NO_CELL ? insert(account, asset) : known;
        addAt(account, balance, toAvailable, toHeld);
        if (balance < 0 && isZero(balance)) {
            remove(account, asset);
        }
    }

    private int insert(final int account, final Asset asset) {
        for (int i = 0; i < AccountRecords.CELLS; i++) {
            if (isZero(accounts.cellAt(account, i))) {
                accounts.assetSlotAt(account, i, asset.slot);
                return accounts.cellAt(account, i);
            }
        }
        if (details.furtherBalances(account) == null) {
            details.furtherBalances(account, new Int2IntHashMap(NONE));
        }
        final int record = allocateCleared();
        details.furtherBalances(account).put(asset.slot, record);
        return ~record;
    }

    private void remove(final int account, final Asset asset) {
        final Int2IntHashMap further = details.furtherBalances(account);
        free(further.remove(asset.slot));
        if (further.capacity() > Math.max(SMALL_INDEX, further.size() * SHRINK_RATIO)) {
            further.compact();
        }
    }

    private boolean isZero(final int balance) {
        return (availableAt(balance) | heldAt(balance)) == 0;
    }
}
