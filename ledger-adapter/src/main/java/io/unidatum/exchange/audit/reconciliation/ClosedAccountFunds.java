package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;

/** Reports the funds in closed accounts, however they got there. Their owners can neither see nor withdraw them. */
final class ClosedAccountFunds {
    private static final int MAX_NOTES = 20;
    private static final String FUNDS = """
            WITH funds AS MATERIALIZED (SELECT * FROM closed_account_funds)
            SELECT account_id, asset, amount, (SELECT count(DISTINCT account_id) FROM funds)
            FROM funds ORDER BY changed_since_closing DESC, account_id, asset LIMIT ?""";

    private ClosedAccountFunds() {}

    static void note(final RunScope scope, final Report report) throws SQLException {
        final List<Funds> found = scope.read(connection -> Sql.list(
                connection,
                FUNDS,
                row -> new Funds(row.getLong(1), row.getString(2), row.getLong(3), row.getLong(4)),
                MAX_NOTES));
        if (found.isEmpty()) {
            return;
        }
        report.closedWithFunds(found.get(0).accounts());
        report.note(summary(report.closedWithFunds()));
        for (final Funds funds : found) {
            report.note("closed account " + funds.account() + " holds " + Decimal8.format(funds.amount()) + " "
                    + funds.asset());
        }
    }

    static String summary(final long accounts) {
        return Plural.of(accounts, "closed account holds", "closed accounts hold")
                + " money: see 'exchange manual reconciliation#closed-accounts'";
    }

    /** One balance, with the number of all closed accounts that have any. */
    private record Funds(long account, String asset, long amount, long accounts) {}
}
