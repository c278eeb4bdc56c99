package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds the deposits in the ledger that a payment may repeat. Ids are in hex. Not thread safe. */
public record LedgerPayments(Connection connection) {
    private static final String DEPOSITS = """
            SELECT encode(deposit_id, 'hex'), d.account_id, d.asset_id, d.amount, d.credited_at::date, d.reference,
              i.paid_on, i.file_hash, i.layout, i.reading, i.label
            FROM deposits d LEFT JOIN desk.imported_payments i USING (deposit_id)
            """;
    private static final String WITH_IDS = DEPOSITS + "WHERE deposit_id IN (SELECT decode(unnest(?::text[]), 'hex'))";
    private static final String OF_ACCOUNTS = DEPOSITS + """
            WHERE d.account_id = ANY (?) AND d.asset_id = ? AND (d.credited_at >= ?::date OR i.paid_on >= ?::date)
            ORDER BY d.sequence""";
    private static final String OF_PERIOD = DEPOSITS + """
            WHERE i.layout = ? AND i.paid_on BETWEEN ?::date AND ?::date AND d.asset_id = ?
            ORDER BY i.paid_on, d.sequence""";
    private static final String STATUSES = """
            SELECT a.account_id, greatest(a.status, firm.status)
            FROM accounts a LEFT JOIN accounts firm ON firm.account_id = a.master_account
            WHERE a.account_id = ANY (?) AND a.account_id >= ?""";
    private static final String RECORD = """
            INSERT INTO desk.imported_payments
              (deposit_id, account_id, amount, paid_on, label, file_hash, line, author, payer, layout, reading)
            VALUES (decode(?, 'hex'), ?, ?, ?::date, ?, ?, ?, ?, nullif(?, ''), ?, ?)
            ON CONFLICT (deposit_id) DO UPDATE
              SET (account_id, amount, paid_on, label, file_hash, line, author, payer, layout, reading) =
                (excluded.account_id, excluded.amount, excluded.paid_on, excluded.label, excluded.file_hash,
                  excluded.line, excluded.author, excluded.payer, excluded.layout, excluded.reading)""";

    /** Whether a deposit has one of the ids. */
    public boolean hasAny(final Collection<String> ids) throws SQLException {
        return !withIds(ids).isEmpty();
    }

    /** Records where payments come from, before they are credited. */
    void record(final List<ImportPlan.Credit> credits, final ImportOrigin origin, final String author)
            throws SQLException {
        Sql.batch(connection, RECORD, credits, credit -> new Object[] {
            credit.id(),
            credit.row().account(),
            credit.row().amount(),
            Objects.toString(credit.row().date(), null),
            origin.label(),
            origin.fileHash(),
            credit.row().line(),
            author,
            credit.row().remittance().payer(),
            origin.layout(),
            origin.reading()
        });
    }

    /** Returns the status of each customer that a row names. */
    Map<Long, AccountStatus> customers(final List<PaymentRow> rows) throws SQLException {
        final Map<Long, AccountStatus> statuses = new HashMap<>();
        final Long[] numbers = rows.stream().map(PaymentRow::account).toArray(Long[]::new);
        final Sql.RowConsumer add = row -> statuses.put(row.getLong(1), AccountStatus.get(row.getShort(2)));
        Sql.each(connection, STATUSES, add, numbers, ReservedAccounts.FIRST_CUSTOMER);
        return statuses;
    }

    List<Deposit> withIds(final Collection<String> ids) throws SQLException {
        return deposits(WITH_IDS, (Object) ids.toArray(String[]::new));
    }

    /** Returns the deposits of some accounts that were credited or dated on or after a day. */
    List<Deposit> ofAccounts(final Collection<Long> accounts, final int assetId, final LocalDate since)
            throws SQLException {
        return deposits(OF_ACCOUNTS, accounts.toArray(Long[]::new), assetId, since.toString(), since.toString());
    }

    List<Deposit> ofPeriod(final String layout, final int assetId, final LocalDate first, final LocalDate last)
            throws SQLException {
        return deposits(OF_PERIOD, layout, first.toString(), last.toString(), assetId);
    }

    private List<Deposit> deposits(final String query, final Object... values) throws SQLException {
        return Sql.list(connection, query, LedgerPayments::deposit, values);
    }

    private static Deposit deposit(final ResultSet row) throws SQLException {
        return new Deposit(
                row.getString(1),
                row.getLong(2),
                row.getInt(3),
                row.getLong(4),
                row.getObject(5, LocalDate.class),
                row.getString(6),
                row.getObject(7, LocalDate.class),
                row.getString(8) == null
                        ? null
                        : new ImportOrigin(row.getString(8), row.getString(9), row.getString(10), row.getString(11)));
    }
}
