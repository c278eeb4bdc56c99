package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * What the ledger knows about an account that is to receive fees. An earlier collection is the only record that an
 * account is the exchange's own.
 *
 * @param owner the name and e-mail address of its owner, as far as they are known.
 */
record FeeRecipient(boolean hasReceivedFees, String owner) {
    private static final String HAS_RECEIVED_FEES =
            "SELECT EXISTS (SELECT FROM movements WHERE from_account IN (?, ?) AND to_account = ?)";
    private static final String HAS_PEOPLE_SCHEMA = "SELECT to_regclass('people.person') IS NOT NULL";
    private static final String NAME = "SELECT name FROM desk.names WHERE account_id = ? AND name <> ''";
    private static final String EMAIL = "SELECT email FROM people.person WHERE account = ?";

    /**
     * Looks an account up.
     *
     * @param master the master of its firm, to which the owner's details belong.
     */
    static FeeRecipient read(final Connection connection, final long account, final long master) throws SQLException {
        final List<String> details = new ArrayList<>(Sql.list(connection, NAME, row -> row.getString(1), master));
        if (Sql.is(connection, HAS_PEOPLE_SCHEMA)) {
            details.addAll(Sql.list(connection, EMAIL, row -> row.getString(1), master));
        }
        return new FeeRecipient(
                Sql.is(connection, HAS_RECEIVED_FEES, ReservedAccounts.FEES, ReservedAccounts.HOUSE, account),
                details.isEmpty() ? "an owner without a recorded name" : String.join(", ", details));
    }
}
