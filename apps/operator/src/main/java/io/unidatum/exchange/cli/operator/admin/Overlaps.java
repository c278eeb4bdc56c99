package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a statement with the imported payments of its period that none of its rows accounts for. Such a payment has
 * either been taken back, or is in the statement under another id: its date has moved, or the format has changed. Not
 * thread safe.
 */
final class Overlaps {
    /** A pending payment is posted within this many days. A weekly standing order is further apart. */
    private static final int POSTING_DAYS = 5;

    /** Two formats may differ by this many days, if one has the booking date and the other the value date. */
    private static final int FORMAT_DAYS = 14;

    /** A file without dates is compared with the payments that were credited within this many days. */
    private static final int UNDATED_DAYS = 90;

    private static final LocalDate FIRST_DAY = LocalDate.of(1990, 1, 1);
    private static final LocalDate LAST_DAY = LocalDate.of(2200, 1, 1);
    private static final int MAX_LISTED = 5;

    private static final String NEARBY = """
            SELECT encode(deposit_id, 'hex'), i.account_id, i.amount, i.paid_on, d.credited_at::date, d.reference,
              coalesce(i.layout = ?, false), coalesce(i.reading, '') = ?
            FROM desk.imported_payments i JOIN deposits d USING (deposit_id)
            WHERE i.account_id = ANY (?) AND d.asset_id = ? AND d.credited_at >= ?::date
              AND (i.paid_on BETWEEN ?::date AND ?::date OR i.paid_on IS NULL AND d.credited_at >= ?::date)
            ORDER BY d.sequence""";
    private static final String MISSING = """
            SELECT count(*) OVER (), i.account_id, i.amount, i.paid_on
            FROM desk.imported_payments i JOIN deposits d USING (deposit_id)
            WHERE i.layout = ? AND i.paid_on BETWEEN ?::date AND ?::date AND d.asset_id = ?
              AND encode(deposit_id, 'hex') NOT IN (SELECT unnest(?::text[]))
            ORDER BY i.paid_on, d.sequence LIMIT ?""";

    private final Connection connection;
    private final AssetView asset;
    private final ImportOrigin origin;
    private final Set<String> explained;
    private final ImportFindings findings;
    private LocalDate first;
    private LocalDate last;

    /** An imported payment. {@code date} is null if its file had none. */
    private record Imported(
            String id,
            long account,
            long amount,
            LocalDate date,
            LocalDate creditedOn,
            String reference,
            boolean hasSameLayout,
            boolean hasSameReading) {
        boolean hasBankReference() {
            return !ImportedPayment.datedReference(date, account).equals(reference);
        }
    }

    /** {@code explained} has the ids of the deposits that the file's rows account for. */
    Overlaps(
            final Connection connection,
            final AssetView asset,
            final ImportOrigin origin,
            final Set<String> explained,
            final ImportFindings findings) {
        this.connection = connection;
        this.asset = asset;
        this.origin = origin;
        this.explained = new HashSet<>(explained);
        this.findings = findings;
    }

    /** {@code rows} are all rows of the file, and {@code news} those to be credited. */
    void check(final List<PaymentRow> rows, final List<PaymentRow> news) throws SQLException {
        // Banks give a pending row a date such as 0001-01-01 or 9999-12-31.
        final List<LocalDate> dates = rows.stream()
                .map(PaymentRow::date)
                .filter(date -> date != null && date.isAfter(FIRST_DAY) && date.isBefore(LAST_DAY))
                .toList();
        last = dates.isEmpty() ? LAST_DAY : Collections.max(dates);
        first = dates.isEmpty() ? FIRST_DAY : Collections.min(dates);
        final LocalDate since = dates.isEmpty() ? LocalDate.now(ZoneOffset.UTC).minusDays(UNDATED_DAYS) : FIRST_DAY;
        final Map<Long, List<Imported>> nearby = nearby(news, since);
        final Function<PaymentRow, Stream<Imported>> candidates =
                row -> nearby.getOrDefault(row.account(), List.of()).stream()
                        .filter(other -> !findings.holds(row) && !explained.contains(other.id()));
        // Payments of the same day are paired first, so that none is taken for a neighbour.
        for (final int days : List.of(0, POSTING_DAYS, FORMAT_DAYS)) {
            for (final PaymentRow row : news) {
                candidates
                        .apply(row)
                        .filter(other -> isWithin(row, other, days) && isLikelyTheSame(row, other))
                        .findFirst()
                        .ifPresent(other -> hold(row, other));
            }
        }
        for (final PaymentRow row : news) {
            candidates
                    .apply(row)
                    .filter(other -> mayBeTheSame(row, other))
                    .findFirst()
                    .ifPresent(other -> findings.warn(row, "it may be " + describe(other)));
        }
        if (!dates.isEmpty()) {
            reportMissing();
        }
    }

    private boolean isLikelyTheSame(final PaymentRow row, final Imported other) {
        if (other.amount() != row.amount() || !isInPeriod(other)) {
            return false;
        }
        return !other.hasSameReading()
                || other.hasSameLayout() && !other.date().equals(row.date()) && !other.hasBankReference();
    }

    /** A payment of the same day and amount is left out, because {@link ImportWarnings} reports it. */
    private boolean mayBeTheSame(final PaymentRow row, final Imported other) {
        if (row.date() == null) {
            return other.amount() == row.amount() && other.date() != null && !other.hasSameLayout();
        }
        if (other.date() == null) {
            return other.amount() == row.amount() && ImportedPayment.hadArrived(row, other.creditedOn());
        }
        if (other.date().equals(row.date())) {
            return other.amount() != row.amount() && !other.hasSameReading();
        }
        final boolean haveOwnIds = other.hasBankReference() && !row.reference().isEmpty() && !isInPeriod(other);
        return other.amount() == row.amount()
                && (other.hasSameReading() && other.hasSameLayout()
                        ? !haveOwnIds && isWithin(row, other, POSTING_DAYS)
                        : isWithin(row, other, FORMAT_DAYS));
    }

    private boolean isInPeriod(final Imported other) {
        return !other.date().isBefore(first) && !other.date().isAfter(last);
    }

    private static boolean isWithin(final PaymentRow row, final Imported other, final int days) {
        return row.date() != null
                && other.date() != null
                && Math.abs(ChronoUnit.DAYS.between(row.date(), other.date())) <= days;
    }

    private void hold(final PaymentRow row, final Imported other) {
        explained.add(other.id());
        findings.held().put(row.line(), "it seems to be " + describe(other) + ImportPlanner.BY_HAND);
    }

    private String describe(final Imported other) {
        return "the payment of " + Echo.amount(other.amount(), asset) + " that was credited before ("
                + other.reference() + ")"
                + (other.hasSameReading() && other.hasSameLayout() ? ", with another date" : ", from another format");
    }

    private Map<Long, List<Imported>> nearby(final List<PaymentRow> news, final LocalDate creditedSince)
            throws SQLException {
        return Sql.list(
                        connection,
                        NEARBY,
                        row -> new Imported(
                                row.getString(1),
                                row.getLong(2),
                                row.getLong(3),
                                row.getObject(4, LocalDate.class),
                                row.getObject(5, LocalDate.class),
                                row.getString(6),
                                row.getBoolean(7),
                                row.getBoolean(8)),
                        origin.layout(),
                        origin.reading(),
                        news.stream().map(PaymentRow::account).distinct().toArray(Long[]::new),
                        asset.assetId(),
                        creditedSince.toString(),
                        first.minusDays(FORMAT_DAYS).toString(),
                        last.plusDays(FORMAT_DAYS).toString(),
                        first.minusDays(1).toString())
                .stream()
                .filter(other -> !explained.contains(other.id()))
                .collect(Collectors.groupingBy(Imported::account));
    }

    private void reportMissing() throws SQLException {
        record Missing(long count, String text) {}
        final List<Missing> missing = Sql.list(
                connection,
                MISSING,
                row -> new Missing(
                        row.getLong(1),
                        Echo.amount(row.getLong(3), asset) + " to account " + row.getLong(2) + " on "
                                + row.getString(4)),
                origin.layout(),
                first.toString(),
                last.toString(),
                asset.assetId(),
                explained.toArray(String[]::new),
                MAX_LISTED);
        if (!missing.isEmpty()) {
            final long count = missing.get(0).count();
            findings.warnings()
                    .add("the statement lacks " + Plural.of(count, "payment that was", "payments that were")
                            + " credited for its period, which the bank may have taken back: "
                            + missing.stream().map(Missing::text).collect(Collectors.joining(", "))
                            + (count > MAX_LISTED ? ", and more" : ""));
        }
    }
}
