package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Which accounts are a person's. The ledger says it, never a request or a gateway. Thread safe. */
record Firms(Database database, KeyCommands commands) {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final String SUB_ACCOUNTS = "SELECT account_id FROM public.accounts WHERE master_account = ?";

    /** The account that a request names, if it is this person's; without a name, the master account. */
    long own(final Person person, final String named) {
        if (named == null || named.equals(Long.toString(person.account()))) {
            return person.account();
        }
        if (!named.matches("\\d{1,18}")) {
            throw Refusal.invalid("account", "account must be the number of one of your accounts");
        }
        final long account = Long.parseLong(named);
        // A sub-account never changes hands, so only a miss has to wait for the ledger.
        if (!known(person).contains(account) && !subAccounts(person).contains(account)) {
            throw new Refusal(404, "UNKNOWN_SUB_ACCOUNT", "you have no sub-account " + account);
        }
        return account;
    }

    /** All that exist by now. */
    List<Long> subAccounts(final Person person) {
        awaitLedger();
        return known(person);
    }

    private List<Long> known(final Person person) {
        return database.list(SUB_ACCOUNTS, row -> row.getLong(1), person.account());
    }

    /** Until the ledger has caught up, a sub-account may be missing, or an account with money look empty. */
    void awaitLedger() {
        final long sequence = commands.journalEnd();
        final long endNs = System.nanoTime() + TIMEOUT_NS;
        while (database.run(connection -> LedgerProgress.request(connection, sequence)) < sequence) {
            if (System.nanoTime() - endNs > 0 || Thread.currentThread().isInterrupted()) {
                throw new Refusal(503, "LEDGER_BEHIND", "the ledger is behind: your accounts are not known yet");
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }
}
