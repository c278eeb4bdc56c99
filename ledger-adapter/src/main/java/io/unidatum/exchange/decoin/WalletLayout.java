package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.protocol.ReservedAccounts;

/**
 * Maps accounts to the wallets that hold their DEC. Wallet ids are internal. A pooled wallet's id is its index, and
 * clearing wallets start at {@link #FIRST_CLEARING}. A segregated wallet's id is its account id, shifted to skip the
 * clearing range.
 */
record WalletLayout(CustodyMode mode, int wallets) {
    /** A pseudo id for all clearing wallets together. */
    static final int CLEARING = -1;

    /** Id of the first clearing wallet. */
    static final int FIRST_CLEARING = 1_000;

    /** The transit wallet used by {@link SeedChange}. Its id is in the clearing range, above any regular wallet's. */
    static final int TRANSIT = 1_999;

    private static final int SHIFT = 1_000;
    private static final long MAX_ACCOUNT = Integer.MAX_VALUE - SHIFT;

    boolean isSegregated() {
        return mode == CustodyMode.SEGREGATED;
    }

    /**
     * The wallet of an account.
     *
     * @return wallet id, or {@link #CLEARING}.
     * @throws IllegalStateException if no key can be derived for the account.
     */
    int walletOf(final long account) {
        if (account == ReservedAccounts.CLEARING) {
            return CLEARING;
        }
        if (!isSegregated()) {
            return (int) (account % wallets);
        }
        if (account < 0 || account > MAX_ACCOUNT) {
            throw new IllegalStateException(
                    "account " + account + " can have no wallet of its own: ids up to " + MAX_ACCOUNT + " can");
        }
        return account < FIRST_CLEARING ? (int) account : (int) account + SHIFT;
    }

    /**
     * Returns the id of the wallet that receives an account's funds. For the clearing account, this is the first
     * clearing wallet.
     */
    int custodianOf(final long account) {
        final int id = walletOf(account);
        return id == CLEARING ? FIRST_CLEARING : id;
    }

    KeyPath path(final int walletId) {
        final boolean shifted = isSegregated() && walletId >= FIRST_CLEARING;
        return new KeyPath(KeyPath.Branch.CUSTODY, shifted ? walletId - SHIFT : walletId);
    }
}
