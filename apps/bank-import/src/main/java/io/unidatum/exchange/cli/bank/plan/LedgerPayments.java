package io.unidatum.exchange.cli.bank.plan;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the deposits in the ledger that a payment may repeat. Ids are in hex. Not thread safe. */
public record LedgerPayments(Connection connection) {
    private static final String DEPOSITS = """
            SELECT encode(deposit_id, 'hex'), d.account_id, d.asset_id, d.amount, d.credited_at::date, d.reference,
              i.paid_on, i.file_hash, i.layout, i.reading, i.label, i.line
            FROM deposits d LEFT JOIN desk.imported_payments i USING (deposit_id)
            """;
    private static final String WITH_IDS = DEPOSITS + "WHERE deposit_id IN (SELECT decode(unnest(?::text[]), 'hex'))";
    private static final String FROM_FILE = DEPOSITS + "WHERE i.file_hash = ? AND d.asset_id = ?";
    private static final String OF_ACCOUNTS = DEPOSITS + """
            WHERE d.account_id = ANY (?) AND d.asset_id = ? AND (d.credited_at >= ?::date OR i.paid_on >= ?::date)
            ORDER BY d.sequence""";
    private static final String WITH_REFERENCES = DEPOSITS + """
            WHERE d.reference IS NOT NULL
              AND comparable_reference(d.reference) IN (SELECT comparable_reference(unnest(?::text[])))""";
    private static final String OF_PERIOD = DEPOSITS + """
            WHERE i.layout = ? AND i.paid_on BETWEEN ?::date AND ?::date AND d.asset_id = ?
            ORDER BY i.paid_on, d.sequence""";

    private static final String IN_FLIGHT = """
            SELECT EXISTS (SELECT FROM desk.imported_payments i WHERE account_id = ? AND amount = ?
              AND NOT EXISTS (SELECT FROM deposits d WHERE d.deposit_id = i.deposit_id))""";

    private static final String IMPORTED_RECENTLY = """
            SELECT d.reference FROM desk.imported_payments i JOIN deposits d USING (deposit_id)
            WHERE i.account_id = ? AND i.amount = ? AND d.asset_id = ? AND d.credited_at > now() - interval '7 days'
              AND d.reference IS NOT NULL LIMIT 1""";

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

    /** Whether a deposit has exactly this reference, account, asset and amount. */
    public boolean has(final String reference, final long account, final int assetId, final long amount)
            throws SQLException {
        return withReferences(List.of(reference)).stream()
                .anyMatch(deposit -> deposit.reference().equals(reference)
                        && deposit.account() == account
                        && deposit.assetId() == assetId
                        && deposit.amount() == amount);
    }

    /** Returns a credited reference that differs from the given one only in case or punctuation. */
    public Optional<String> similar(final String reference) throws SQLException {
        return withReferences(List.of(reference)).stream()
                .map(Deposit::reference)
                .filter(other -> !other.equals(reference))
                .findFirst();
    }

    /** Whether an import has recorded a payment with this account and amount that the ledger has not credited yet. */
    public boolean isBeingImported(final long account, final long amount) throws SQLException {
        return Sql.is(connection, IN_FLIGHT, account, amount);
    }

    /** Returns the reference of a payment with this account and amount that was imported within the last week. */
    public Optional<String> importedRecently(final long account, final int assetId, final long amount)
            throws SQLException {
        return Optional.ofNullable(
                Sql.find(connection, IMPORTED_RECENTLY, row -> row.getString(1), account, amount, assetId));
    }

    /** Records where payments come from, before they are credited. */
    public void record(final List<ImportPlan.Credit> credits, final ImportOrigin origin, final String author)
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

    List<Deposit> withIds(final Collection<String> ids) throws SQLException {
        return deposits(WITH_IDS, (Object) ids.toArray(String[]::new));
    }

    List<Deposit> fromFile(final String fileHash, final int assetId) throws SQLException {
        return deposits(FROM_FILE, fileHash, assetId);
    }

    /** Returns the deposits of some accounts that were credited or dated on or after a day. */
    List<Deposit> ofAccounts(final Collection<Long> accounts, final int assetId, final LocalDate since)
            throws SQLException {
        return deposits(OF_ACCOUNTS, accounts.toArray(Long[]::new), assetId, since.toString(), since.toString());
    }

    /** Returns the deposits that have one of the references, whatever their case and punctuation. */
    List<Deposit> withReferences(final Collection<String> references) throws SQLException {
        return deposits(WITH_REFERENCES, (Object) references.toArray(String[]::new));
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
                        : new ImportOrigin(row.getString(8), row.getString(9), row.getString(10), row.getString(11)),
                row.getLong(12));
    }
}
