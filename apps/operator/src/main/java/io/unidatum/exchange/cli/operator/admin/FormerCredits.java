package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.PaymentFile;
import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Recognises the rows that were credited while their columns had other meanings. A payment's id depends on the reading,
 * so the file is also read in each former way, and those ids are searched. Not thread safe.
 */
final class FormerCredits {
    /** A former file may have had this many identical rows more than the current file has. */
    private static final int MAX_OTHER_TWINS = 60;

    private static final String UNDATED = """
            SELECT DISTINCT i.account_id, i.amount, i.label, encode(deposit_id, 'hex')
            FROM unnest(?::bigint[], ?::bigint[]) AS asked (account, amount)
              JOIN desk.imported_payments i ON (i.account_id, i.amount) = (asked.account, asked.amount)
            WHERE i.paid_on IS NULL""";

    private final LedgerPayments ledger;
    private final int assetId;
    private final String label;

    /** Identical rows are interchangeable, so each line leads to all rows like it that are not recognised yet. */
    private final Map<Long, Deque<PaymentRow>> open = new HashMap<>();

    private final Set<String> explained;
    private final Map<Long, LedgerPayments.Booked> found = new TreeMap<>();

    private record Payee(long account, long amount) {}

    /**
     * Prepares the search.
     *
     * @param rows all rows of the file, as they are read now.
     * @param known the lines that are recognised already.
     * @param explained the ids of the deposits that other rows account for. Each deposit that is found is added.
     */
    FormerCredits(
            final LedgerPayments ledger,
            final int assetId,
            final String label,
            final List<PaymentRow> rows,
            final Set<Long> known,
            final Set<String> explained) {
        this.ledger = ledger;
        this.assetId = assetId;
        this.label = label;
        this.explained = explained;
        final Map<String, Deque<PaymentRow>> byContent = new HashMap<>();
        for (final PaymentRow row : rows) {
            final Deque<PaymentRow> twins = row.amount() > 0
                    ? byContent.computeIfAbsent(
                            ImportedPayment.contentId(row, assetId, label, 1), absent -> new ArrayDeque<>())
                    : new ArrayDeque<>();
            if (!known.contains(row.line())) {
                twins.add(row);
            }
            open.put(row.line(), twins);
        }
    }

    /** Returns the deposit of each row that has one, by line. */
    Map<Long, LedgerPayments.Booked> find(final List<PaymentFile> formerReadings) throws SQLException {
        for (final PaymentFile reading : formerReadings) {
            search(reading.rows().stream()
                    .filter(row -> row.amount() > 0 && row.account() != 0)
                    .toList());
        }
        return found;
    }

    private void search(final List<PaymentRow> rows) throws SQLException {
        // Identical rows share their ids, because a file may list them in another order than the former file did.
        final Collection<List<PaymentRow>> groups = rows.stream()
                .collect(Collectors.groupingBy(
                        row -> ImportedPayment.contentId(row, assetId, label, 1),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
        final Map<Payee, Map<String, Integer>> labels = labelsOfUndated(rows);
        final Map<List<PaymentRow>, List<String>> ids = new LinkedHashMap<>();
        groups.forEach(group -> ids.put(group, idsOf(group, labels)));
        final Map<String, LedgerPayments.Booked> booked =
                ledger.booked(ids.values().stream().flatMap(List::stream).toList());
        ids.forEach((group, candidates) -> {
            final List<Deque<PaymentRow>> current =
                    group.stream().map(row -> open.get(row.line())).distinct().toList();
            candidates.stream()
                    .filter(booked::containsKey)
                    .sorted(Comparator.comparing(id -> booked.get(id).creditedOn()))
                    .forEach(id -> assign(group.get(0), current, id, booked.get(id)));
        });
    }

    private List<String> idsOf(final List<PaymentRow> group, final Map<Payee, Map<String, Integer>> labels) {
        final PaymentRow row = group.get(0);
        final Map<String, Integer> counts = new HashMap<>(Map.of(label, group.size()));
        if (row.date() == null) {
            labels.getOrDefault(new Payee(row.account(), row.amount()), Map.of())
                    .forEach((other, count) ->
                            counts.merge(other, Math.min(count, group.size() + MAX_OTHER_TWINS), Math::max));
        }
        final List<String> ids = new ArrayList<>();
        counts.forEach((each, count) -> IntStream.rangeClosed(1, count)
                .forEach(occurrence -> ids.add(ImportedPayment.contentId(row, assetId, each, occurrence))));
        if (!row.reference().isEmpty()) {
            ids.add(new PaymentId(row.reference()).hex());
        }
        return ids;
    }

    /** Gives a deposit to the newest open row that it can be. */
    private void assign(
            final PaymentRow former,
            final List<Deque<PaymentRow>> current,
            final String id,
            final LedgerPayments.Booked deposit) {
        if (explained.contains(id)
                || deposit.assetId() != assetId
                || deposit.account() != former.account()
                || deposit.amount() != former.amount()
                || deposit.label() == null
                || !Objects.equals(deposit.date(), former.date())) {
            return;
        }
        current.stream()
                .filter(twins -> !twins.isEmpty() && (former.date() != null || fitsUndated(twins.element(), deposit)))
                .max(Comparator.comparing(
                        twins -> twins.element().date(), Comparator.nullsFirst(Comparator.<LocalDate>naturalOrder())))
                .ifPresent(twins -> {
                    explained.add(id);
                    found.put(twins.remove().line(), deposit);
                });
    }

    private boolean fitsUndated(final PaymentRow row, final LedgerPayments.Booked deposit) {
        return row.date() == null
                ? deposit.label().equals(label)
                : ImportedPayment.hadArrived(row, deposit.creditedOn());
    }

    /** Counts the payments without dates by their labels, which their ids depend on. */
    private Map<Payee, Map<String, Integer>> labelsOfUndated(final List<PaymentRow> rows) throws SQLException {
        final List<Payee> payees = rows.stream()
                .filter(row -> row.date() == null)
                .map(row -> new Payee(row.account(), row.amount()))
                .distinct()
                .toList();
        final Map<Payee, Map<String, Integer>> labels = new HashMap<>();
        Sql.each(
                ledger.connection(),
                UNDATED,
                row -> labels.computeIfAbsent(new Payee(row.getLong(1), row.getLong(2)), absent -> new HashMap<>())
                        .merge(row.getString(3), 1, Integer::sum),
                payees.stream().map(Payee::account).toArray(Long[]::new),
                payees.stream().map(Payee::amount).toArray(Long[]::new));
        return labels;
    }
}
