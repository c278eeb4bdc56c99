package io.unidatum.exchange.backend;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Opens, reads, blocks and unblocks the back end's accounts. Thread safe. */
record Accounts(Database database, Changes changes) {
    static final int PAGE = 100;

    /** Even with ten million accounts, only one candidate in 50 is taken. */
    private static final int MAX_CANDIDATES = 16;

    private static final String BY_ID = Account.QUERY + "WHERE external_id = ? ORDER BY created_at LIMIT 1";
    private static final String AFTER = Account.QUERY + "WHERE external_id > ? ORDER BY external_id LIMIT " + PAGE;
    private static final String IS_TAKEN = "SELECT EXISTS (SELECT FROM accounts WHERE account_id = ?)";

    /** The account of an id, or else the number to ask for. Both must come from one snapshot of the ledger. */
    private record Lookup(Account account, long freeNumber) {}

    Account open(final String id) throws SQLException {
        changes.awaitLedger();
        final Lookup lookup = database.byIndex(connection -> lookUp(connection, id));
        if (lookup.account() != null) {
            return lookup.account();
        }
        changes.make(
                lookup.freeNumber(), commands -> commands.openBackEndAccount().externalId(id));
        final Account opened = find(id);
        if (opened == null) {
            // Another account has just taken the number. The repeated request gets the next candidate.
            throw Refusal.notYet();
        }
        return opened;
    }

    Account get(final String id) throws SQLException {
        changes.awaitLedger();
        return known(id);
    }

    List<Account> list(final String after) throws SQLException {
        changes.awaitLedger();
        return database.byIndex(connection -> Sql.list(connection, AFTER, Account::read, after));
    }

    Account block(final String id, final String reason) throws SQLException {
        changes.make(known(id).number(), commands -> commands.setBackEndBlock().reason(reason));
        return known(id);
    }

    Account unblock(final String id, final long blockId) throws SQLException {
        changes.make(known(id).number(), commands -> commands.setBackEndBlock().liftedBlock(blockId));
        final Account account = known(id);
        if (account.blockId() != null) {
            throw new Refusal(409, "OTHER_BLOCK", "your block in force is " + account.blockId() + ", and it stays");
        }
        return account;
    }

    /**
     * Returns an account whose state may be outdated. It waits for the ledger only if the id is unknown, so that a
     * ledger that is behind delays no block and no revocation.
     */
    Account known(final String id) throws SQLException {
        Account account = find(id);
        if (account == null) {
            changes.awaitLedger();
            account = find(id);
        }
        if (account == null) {
            throw new Refusal(404, "UNKNOWN_ACCOUNT", "you have opened no account under the id " + id);
        }
        return account;
    }

    private Account find(final String id) throws SQLException {
        return database.byIndex(connection -> Sql.find(connection, BY_ID, Account::read, id));
    }

    private static Lookup lookUp(final Connection connection, final String id) throws SQLException {
        final Account account = Sql.find(connection, BY_ID, Account::read, id);
        if (account != null) {
            return new Lookup(account, 0);
        }
        for (int attempt = 0; attempt < MAX_CANDIDATES; attempt++) {
            final long number = Numbers.account(id, attempt);
            if (!Sql.is(connection, IS_TAKEN, number)) {
                return new Lookup(null, number);
            }
        }
        throw new Refusal(422, "ACCOUNT_CAPACITY", "all account numbers for this id are taken: use another id");
    }
}
