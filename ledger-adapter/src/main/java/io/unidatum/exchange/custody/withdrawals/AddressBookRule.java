package io.unidatum.exchange.custody.withdrawals;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** Finds the SQL function of the address books, which the accounts service installs. Stateless. */
final class AddressBookRule {
    private static final String FUNCTION = "people.withdrawal_obstacle";
    private static final String EXISTS = "SELECT to_regprocedure(?) IS NOT NULL";

    private AddressBookRule() {}

    /**
     * Returns an SQL expression on withdrawals {@code w} and assets {@code a}. Its value is the reason why the owner's
     * address book forbids the withdrawal, or null.
     */
    static String obstacle(final Connection connection) throws SQLException {
        if (Sql.is(connection, EXISTS, FUNCTION + "(bigint, text, text, timestamptz, text)")) {
            return FUNCTION + "(w.account_id, a.name, w.address, w.requested_at, w.beneficiary)";
        }
        // The books must hold also while this adapter is upgraded and the accounts service is not.
        return Sql.is(connection, EXISTS, FUNCTION + "(bigint, text, text, timestamptz)")
                ? FUNCTION + "(w.account_id, a.name, w.address, w.requested_at)"
                : "NULL::text";
    }
}
