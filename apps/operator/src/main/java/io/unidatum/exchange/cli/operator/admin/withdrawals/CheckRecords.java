package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.accounts.SupportRequests;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Reads and updates the screening decisions on customers, deposits and withdrawals in PostgreSQL. */
record CheckRecords(DataSource database) {
    private static final String HAS_PEOPLE_SCHEMA = "SELECT to_regclass('people.customer_check') IS NOT NULL";
    private static final String CUSTOMERS = """
            SELECT 'customer', p.email, c.state, c.decided_by, c.reason
            FROM people.customer_check c JOIN people.person p USING (person_id)
            WHERE c.state = 'waiting' ORDER BY c.decided_at LIMIT 1000""";

    /** A clerk may take "accepted" as an order to pay, so only the withdrawals that a clerk may pay are called that. */
    private static final String WITHDRAWALS = """
            SELECT 'withdrawal', w.withdrawal_id::text,
              CASE WHEN c.state IN ('waiting', 'refused') THEN c.state
                WHEN 'asset_paused' = ANY (w.obstacles) THEN 'paused'
                WHEN c.state IS NULL THEN 'new'
                WHEN w.obstacles <> '{}' THEN 'unpayable'
                WHEN w.payer = 'adapter' THEN 'automatic'
                WHEN w.claimed_at IS NULL THEN 'new'
                ELSE 'accepted' END,
              coalesce(c.decided_by, ''),
              concat_ws(' ', decimal8(w.amount), w.asset, 'of account', w.account_id, 'to', w.address,
                '(' || w.beneficiary || ')', c.reason)
            FROM open_withdrawals w LEFT JOIN withdrawal_checks c USING (withdrawal_id)
            ORDER BY w.withdrawal_id LIMIT 1000""";

    private static final String DEPOSITS = """
            SELECT 'deposit', encode(deposit_id, 'hex'), decision, decided_by,
              concat_ws(' ', decimal8(amount), asset, 'of account', account_id, 'by', transaction_id, reason)
            FROM network_deposits WHERE state = 'due' AND decision = 'waiting' ORDER BY seen_at LIMIT 1000""";
    private static final String WAITING_WITHDRAWAL = """
            SELECT w.amount, a.name, w.account_id
            FROM withdrawal_checks c JOIN withdrawals w USING (withdrawal_id) JOIN assets a USING (asset_id)
            WHERE withdrawal_id::text = ? AND c.state = 'waiting'""";
    private static final String WAITING_DEPOSIT = """
            SELECT amount, asset, account_id FROM network_deposits
            WHERE encode(deposit_id, 'hex') = ? AND state = 'due' AND decision = 'waiting'""";
    private static final String DECIDE_DEPOSIT = """
            UPDATE network_deposits SET decision = ?, reason = nullif(?, ''), decided_by = ?
            WHERE encode(deposit_id, 'hex') = ? AND state = 'due' AND decision = 'waiting'""";
    private static final String DECIDE_WITHDRAWAL = """
            UPDATE withdrawal_checks SET state = ?, reason = ?, decided_by = ?, decided_at = now()
            WHERE withdrawal_id::text = ? AND state = 'waiting'""";
    private static final String DECIDE_CUSTOMER = """
            UPDATE people.customer_check SET state = ?, reason = ?, decided_by = ?, decided_at = now()
            WHERE person_id = (SELECT person_id FROM people.person WHERE email_key = ?) AND state = 'waiting'""";

    /** Returns the customers and deposits awaiting a decision, and all open withdrawals. */
    List<ScreeningStatus> list() throws SQLException {
        try (Connection connection = database.getConnection()) {
            final List<ScreeningStatus> checks = new ArrayList<>();
            if (Sql.is(connection, HAS_PEOPLE_SCHEMA)) {
                checks.addAll(Sql.list(connection, CUSTOMERS, CheckRecords::read));
            }
            checks.addAll(Sql.list(connection, WITHDRAWALS, CheckRecords::read));
            checks.addAll(Sql.list(connection, DEPOSITS, CheckRecords::read));
            return checks;
        }
    }

    /** Names a pending item. A payment is named with its amount, asset and account. */
    String describe(final String what, final String which) throws SQLException {
        if (what.equals("customer")) {
            return what + " " + which;
        }
        try (Connection connection = database.getConnection()) {
            final String payment = Sql.find(
                    connection,
                    what.equals("deposit") ? WAITING_DEPOSIT : WAITING_WITHDRAWAL,
                    row -> Decimal8.format(row.getLong(1)) + " " + row.getString(2) + " of account " + row.getLong(3),
                    SupportRequests.keyOf(which));
            if (payment == null) {
                throw notWaiting(what, which);
            }
            return what + " " + which + " of " + payment;
        }
    }

    /** Records the decision on a pending item. */
    void decide(final String what, final String which, final String state, final String reason, final String by)
            throws SQLException {
        final String update =
                switch (what) {
                    case "customer" -> DECIDE_CUSTOMER;
                    case "deposit" -> DECIDE_DEPOSIT;
                    default -> DECIDE_WITHDRAWAL;
                };
        try (Connection connection = database.getConnection()) {
            if (Sql.change(connection, update, state, reason, by, SupportRequests.keyOf(which)) == 0) {
                throw notWaiting(what, which);
            }
        }
    }

    private static UserError notWaiting(final String what, final String which) {
        return new UserError("no " + what + " " + which + " is waiting: see 'exchange admin checks'");
    }

    private static ScreeningStatus read(final ResultSet row) throws SQLException {
        return new ScreeningStatus(
                row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getString(5));
    }
}
