package io.unidatum.exchange.backend;

import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.protocol.ReservedAccounts;

/** Derives the numbers of accounts and API keys from the back end's ids. No release may change these functions. */
final class Numbers {
    private static final long ACCOUNTS = ReservedAccounts.FIRST_PERSON - ReservedAccounts.FIRST_OF_BACK_END;

    private Numbers() {}

    /**
     * Returns one of an id's candidates, of which its account gets the first that is free. With a counter instead, a
     * restored exchange would give a lost customer's number, and so that customer's deposits, to the next one.
     */
    static long account(final String id, final int attempt) {
        final long hash = hash("back-end account", id, Integer.toString(attempt));
        return ReservedAccounts.FIRST_OF_BACK_END + Long.remainderUnsigned(hash, ACCOUNTS);
    }

    /**
     * Returns the number of a key. A restore may have lost a key together with its revocation. Issuing it again must
     * then not bring its secret back, so the number depends on the last restore.
     *
     * @param lastGap the sequence of the journal's last gap; 0 if it has none.
     */
    static long key(final Account account, final String id, final long lastGap) {
        final long hash = hash("back-end key", account.account(), account.openedAt(), id, Long.toString(lastGap));
        return Math.max(1, hash >>> 1);
    }

    private static long hash(final String... parts) {
        return RequestId.derived(parts).high();
    }
}
