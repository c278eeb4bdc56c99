package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Determines which accounts belong to a user. Ownership is read from the ledger and never taken from a request or a
 * gateway. Thread safe.
 */
record Firms(PeopleDatabase database, KeyCommands commands) {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final String SUB_ACCOUNTS = "SELECT account_id FROM public.accounts WHERE master_account = ?";
    private static final String OPEN_WITHDRAWALS =
            "SELECT withdrawal_id FROM public.withdrawals WHERE account_id = ? AND state = 1";

    /** Returns the requested account after checking that the user owns it. The default is the master account. */
    long requireOwned(final Person person, final String named) {
        if (named == null || named.equals(Long.toString(person.account()))) {
            return person.account();
        }
        if (!named.matches("\\d{1,18}")) {
            throw RequestRefusal.invalid("account", "account must be the number of one of your accounts");
        }
        final long account = Long.parseLong(named);
        // A sub-account never changes owner, so only a failed lookup has to wait for the ledger.
        if (!known(person).contains(account) && !subAccounts(person).contains(account)) {
            throw new RequestRefusal(404, "UNKNOWN_SUB_ACCOUNT", "you have no sub-account " + account);
        }
        return account;
    }

    /** Returns all of the user's sub-accounts, after waiting for the ledger to catch up. */
    List<Long> subAccounts(final Person person) {
        awaitLedger();
        return known(person);
    }

    /** Asks for the cancel of the user's open withdrawals. Only a master account can have any. */
    void cancelWithdrawals(final Person person) {
        awaitLedger();
        database.list(OPEN_WITHDRAWALS, row -> row.getLong(1), person.account())
                .forEach(withdrawal -> commands.cancelWithdrawal(person.account(), withdrawal));
    }

    private List<Long> known(final Person person) {
        return database.list(SUB_ACCOUNTS, row -> row.getLong(1), person.account());
    }

    /**
     * Waits for the ledger to reach the end of the journal. Until then, a sub-account may be missing or a funded
     * account may appear empty.
     */
    void awaitLedger() {
        final long sequence = commands.journalEnd();
        await(() -> database.run(connection -> LedgerProgress.request(connection, sequence)) >= sequence);
    }

    /** A test of the ledger's progress. */
    interface Progress<E extends Exception> {
        boolean isReached() throws E;
    }

    /** Waits for a short time, and then fails with LEDGER_BEHIND. */
    static <E extends Exception> void await(final Progress<E> progress) throws E {
        final long endNs = System.nanoTime() + TIMEOUT_NS;
        while (!progress.isReached()) {
            if (System.nanoTime() - endNs > 0 || Thread.currentThread().isInterrupted()) {
                throw new RequestRefusal(503, "LEDGER_BEHIND", "the ledger is behind: your accounts are not known yet");
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
