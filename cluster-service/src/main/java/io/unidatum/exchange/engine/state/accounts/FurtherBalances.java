package io.unidatum.exchange.engine.state.accounts;

import io.unidatum.exchange.engine.base.RecordTable;
import org.agrona.collections.Int2IntHashMap;

/**
 * The balances for which an account's own record has no cell. An account finds them through a small index of its own.
 *
 * <pre>
 * word
 *      +-------------------------------------------------------------+
 *   0  | available                                                   |
 *   1  | held                                                        |
 *      +-------------------------------------------------------------+
 * </pre>
 */
final class FurtherBalances extends RecordTable {
    private static final int AVAILABLE = 0;
    private static final int HELD = 1;
    private static final int WORDS = 2;

    /** An index of up to this many entries never shrinks, so emptying and refilling a balance allocates nothing. */
    private static final int SMALL_INDEX = 16;

    private static final int SHRINK_RATIO = 8;

    private final AccountDetails details;

    FurtherBalances(final AccountDetails details) {
        super(WORDS);
        this.details = details;
    }

    /** Returns the record of a balance, or NONE. */
    int find(final int account, final int assetSlot) {
        final Int2IntHashMap index = details.furtherBalances(account);
        return index == null ? NONE : index.get(assetSlot);
    }

    /** Adds a balance of zero, and returns its record. */
    int insert(final int account, final int assetSlot) {
        if (details.furtherBalances(account) == null) {
            details.furtherBalances(account, new Int2IntHashMap(NONE));
        }
        final int record = allocateCleared(WORDS);
        details.furtherBalances(account).put(assetSlot, record);
        return record;
    }

    void remove(final int account, final int assetSlot) {
        final Int2IntHashMap index = details.furtherBalances(account);
        free(index.remove(assetSlot));
        if (index.capacity() > Math.max(SMALL_INDEX, index.size() * SHRINK_RATIO)) {
            index.compact();
        }
    }

    void forEach(final int account, final AccountBalances.Visitor visitor) {
        final Int2IntHashMap index = details.furtherBalances(account);
        if (index == null) {
            return;
        }
        final Int2IntHashMap.EntryIterator entries = index.entrySet().iterator();
        while (entries.hasNext()) {
            entries.next();
            final int record = entries.getIntValue();
            visitor.onBalance(account, entries.getIntKey(), available(record), held(record));
        }
    }

    long available(final int record) {
        return get(record, AVAILABLE);
    }

    long held(final int record) {
        return get(record, HELD);
    }

    void amounts(final int record, final long available, final long held) {
        set(record, AVAILABLE, available);
        set(record, HELD, held);
    }
}
