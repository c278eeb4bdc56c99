package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stores what operators have said about open withdrawals: that one is to be refunded, or that it has been paid. */
record WithdrawalStatements(Connection connection) {
    private static final String STOP = """
            INSERT INTO withdrawal_stops (withdrawal_id, reason, author) VALUES (?, ?, ?)
            ON CONFLICT (withdrawal_id) DO UPDATE SET reason = excluded.reason, author = excluded.author""";
    private static final String REPORT = """
            INSERT INTO withdrawal_reports (withdrawal_id, reference, author) VALUES (?, ?, ?)
            ON CONFLICT (withdrawal_id, reference) DO UPDATE SET reported_at = excluded.reported_at""";

    /** A request for approval expires after a day, and can then no longer be rejected. */
    private static final String AWAITS_APPROVAL = """
            SELECT EXISTS (SELECT FROM withdrawal_reports
              WHERE withdrawal_id = ? AND reported_at > now() - interval '1 day')""";

    private static final String SAME_PAYMENT = """
            SELECT withdrawal_id FROM withdrawals WHERE state = 2 AND encode(transaction_id, 'hex') = ANY (?)
            UNION SELECT withdrawal_id FROM withdrawals
            WHERE state = 2 AND reference IS NOT NULL AND comparable_reference(reference) = comparable_reference(?)
            UNION SELECT withdrawal_id FROM withdrawal_reports JOIN open_withdrawals USING (withdrawal_id)
            WHERE comparable_reference(reference) = comparable_reference(?)
            EXCEPT SELECT ? LIMIT 1""";

    /** Keeps a withdrawal from ever being paid, and asks its payer to refund it. */
    void stop(final long id, final String reason, final String author) throws SQLException {
        Sql.change(connection, STOP, id, reason, author);
    }

    /** Keeps a withdrawal from being paid again or refunded while its payment awaits approval. */
    void report(final long id, final PaymentId payment, final String author) throws SQLException {
        Sql.change(connection, REPORT, id, payment.readable(), author);
    }

    void retractReport(final long id, final PaymentId payment) throws SQLException {
        Sql.change(
                connection,
                "DELETE FROM withdrawal_reports WHERE withdrawal_id = ? AND reference = ?",
                id,
                payment.readable());
    }

    /** Returns the references under which a withdrawal has been reported as paid. */
    List<String> reports(final long id) throws SQLException {
        return Sql.list(
                connection,
                "SELECT reference FROM withdrawal_reports WHERE withdrawal_id = ?",
                row -> row.getString(1),
                id);
    }

    boolean awaitsApproval(final long id) throws SQLException {
        return Sql.is(connection, AWAITS_APPROVAL, id);
    }

    /** Returns another withdrawal that a payment has completed, or is reported to have paid. */
    Optional<Long> otherPaidBy(final PaymentId payment, final long id) throws SQLException {
        final Object ids = payment.storedIds().toArray(String[]::new);
        return Optional.ofNullable(Sql.find(
                connection, SAME_PAYMENT, row -> row.getLong(1), ids, payment.readable(), payment.readable(), id));
    }
}
