package io.unidatum.exchange.audit.reconciliation;

import java.util.List;

/** A range of account ids, including both ends. */
record AccountRange(long first, long last) {
    static long[] firsts(final List<AccountRange> ranges) {
        return ranges.stream().mapToLong(AccountRange::first).toArray();
    }

    static long[] lasts(final List<AccountRange> ranges) {
        return ranges.stream().mapToLong(AccountRange::last).toArray();
    }

    boolean contains(final long account) {
        return first <= account && account <= last;
    }
}
