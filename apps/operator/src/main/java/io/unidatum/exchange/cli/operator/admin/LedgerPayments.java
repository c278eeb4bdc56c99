package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Finds the deposits in the ledger that a payment may repeat. Ids are in hex. Not thread safe. */
record LedgerPayments(Connection connection) {
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(20);

    private static final String BOOKED = """
            SELECT asked.id, d.account_id, d.asset_id, d.amount, d.credited_at::date, i.paid_on, i.label
            FROM unnest(?::text[]) AS asked (id) JOIN deposits d ON d.deposit_id = decode(asked.id, 'hex')
              LEFT JOIN desk.imported_payments i USING (deposit_id)""";

    private static final String SIMILAR = """
            SELECT asked.reference, other.reference FROM unnest(?::text[]) AS asked (reference) CROSS JOIN LATERAL (
              SELECT reference FROM deposits WHERE reference IS NOT NULL
                AND comparable_reference(reference) = comparable_reference(asked.reference)
                AND reference <> asked.reference LIMIT 1) other""";

    private static final String ALIKE = """
            SELECT asked.line, other.reference
            FROM unnest(?::bigint[], ?::bigint[], ?::bigint[], ?::text[]) AS asked (line, account, amount, day)
            CROSS JOIN LATERAL (
              SELECT d.reference FROM desk.imported_payments i JOIN deposits d USING (deposit_id)
              WHERE i.account_id = asked.account AND i.amount = asked.amount AND d.asset_id = ?
                AND i.paid_on IS NOT DISTINCT FROM asked.day::date
                AND encode(deposit_id, 'hex') NOT IN (SELECT unnest(?::text[])) LIMIT 1) other""";

    private static final String ALIKE_BY_HAND = """
            SELECT asked.line, coalesce(d.reference, 'booked on ' || d.credited_at::date)
            FROM unnest(?::bigint[], ?::bigint[], ?::bigint[], ?::text[]) AS asked (line, account, amount, day)
              JOIN deposits d ON d.account_id = asked.account AND d.amount = asked.amount
            WHERE d.asset_id = ? AND d.credited_at BETWEEN asked.day::date - 1 AND asked.day::date + 8
              AND NOT EXISTS (SELECT FROM desk.imported_payments i WHERE i.deposit_id = d.deposit_id)
              AND encode(d.deposit_id, 'hex') NOT IN (SELECT unnest(?::text[]))""";

    private static final String REFERENCED = """
            SELECT encode(deposit_id, 'hex'), account_id, amount, d.reference
            FROM unnest(?::text[]) AS asked (reference) JOIN deposits d ON d.reference = asked.reference
              AND comparable_reference(d.reference) = comparable_reference(asked.reference)
            WHERE d.reference IS NOT NULL AND asset_id = ?""";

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

    /** A credited deposit. {@code date} and {@code label} are those of its import, and null if it had none. */
    record Booked(long account, int assetId, long amount, LocalDate creditedOn, LocalDate date, String label) {}

    /** The account, amount and readable reference of a deposit. */
    record Referenced(long account, long amount, String reference) {}

    /**
     * Waits until the ledger has stored the event with a sequence, and returns the sequence that the ledger has
     * reached. Rejects the action if the ledger does not catch up in time.
     */
    long await(final long sequence) throws SQLException {
        final long reached = LedgerProgress.await(connection, sequence, CATCH_UP_NS);
        if (reached < sequence) {
            throw Rejects.error(RejectReason.DEPOSIT_NOT_CHECKED);
        }
        return reached;
    }

    /** Returns the deposits that have one of the ids. */
    Map<String, Booked> booked(final Collection<String> ids) throws SQLException {
        final Map<String, Booked> found = new HashMap<>();
        Sql.each(
                connection,
                BOOKED,
                row -> found.put(
                        row.getString(1),
                        new Booked(
                                row.getLong(2),
                                row.getInt(3),
                                row.getLong(4),
                                row.getObject(5, LocalDate.class),
                                row.getObject(6, LocalDate.class),
                                row.getString(7))),
                (Object) ids.toArray(String[]::new));
        return found;
    }

    /**
     * Returns the deposits whose reference equals one of the given ones, except those with an id in {@code explained}.
     */
    Set<Referenced> referenced(final Set<String> references, final int assetId, final Set<String> explained)
            throws SQLException {
        final Set<Referenced> found = new HashSet<>();
        Sql.each(
                connection,
                REFERENCED,
                row -> {
                    if (!explained.contains(row.getString(1))) {
                        found.add(new Referenced(row.getLong(2), row.getLong(3), row.getString(4)));
                    }
                },
                references.toArray(String[]::new),
                assetId);
        return found;
    }

    /** Returns, for each reference that has one, a credited reference that differs only in case or punctuation. */
    Map<String, String> similar(final Collection<String> references) throws SQLException {
        final Map<String, String> found = new HashMap<>();
        Sql.each(connection, SIMILAR, row -> found.put(row.getString(1), row.getString(2)), (Object)
                references.toArray(String[]::new));
        return found;
    }

    /**
     * Returns, by line, the reference of a deposit with a row's account and amount, which was imported for the same
     * date or booked by hand in the week after it.
     *
     * @param explained the ids to leave out, because they belong to other rows.
     */
    Map<Long, String> alike(final List<PaymentRow> rows, final int assetId, final Collection<String> explained)
            throws SQLException {
        final Map<Long, String> found = new HashMap<>();
        for (final String query : List.of(ALIKE_BY_HAND, ALIKE)) {
            Sql.each(
                    connection,
                    query,
                    row -> found.put(row.getLong(1), row.getString(2)),
                    rows.stream().map(PaymentRow::line).toArray(Long[]::new),
                    rows.stream().map(PaymentRow::account).toArray(Long[]::new),
                    rows.stream().map(PaymentRow::amount).toArray(Long[]::new),
                    rows.stream().map(row -> Objects.toString(row.date(), null)).toArray(String[]::new),
                    assetId,
                    explained.toArray(String[]::new));
        }
        return found;
    }

    /** Whether an import has recorded a payment with this account and amount that the ledger has not credited yet. */
    boolean isBeingImported(final long account, final long amount) throws SQLException {
        return Sql.is(connection, IN_FLIGHT, account, amount);
    }

    /** Returns the reference of a payment with this account and amount that was imported within the last week. */
    Optional<String> importedRecently(final long account, final int assetId, final long amount) throws SQLException {
        return Optional.ofNullable(
                Sql.find(connection, IMPORTED_RECENTLY, row -> row.getString(1), account, amount, assetId));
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
            credit.row().details().payer(),
            origin.layout(),
            origin.reading()
        });
    }
}
