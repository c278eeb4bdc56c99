package io.unidatum.exchange.cli.bank.plan;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.runtime.Plural;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds back the rows that may repeat a deposit which no row of the file accounts for. The file may have such a
 * deposit under another id, because its text, its date, its reference or the reading has changed. Not thread safe.
 */
final class Repeats {
    /** A pending payment is posted within this many days. A weekly standing order is further apart. */
    private static final int POSTING_DAYS = 5;

    /** Two formats may differ by this many days, if one has the booking date and the other the value date. */
    private static final int FORMAT_DAYS = 14;

    /** A row without a date is compared with the deposits that were credited within this many days. */
    private static final int UNDATED_DAYS = 90;

    /** Banks give a pending row a date such as 0001-01-01 or 9999-12-31. */
    private static final LocalDate FIRST_DAY = LocalDate.of(1990, 1, 1);

    private static final LocalDate LAST_DAY = LocalDate.of(2200, 1, 1);
    private static final int MONTHS = 12;
    private static final int MAX_LISTED = 5;

    private final LedgerPayments ledger;
    private final Asset asset;
    private final ImportOrigin origin;
    private final Outcomes outcomes;
    private final LocalDate undatedSince = LocalDate.now(ZoneOffset.UTC).minusDays(UNDATED_DAYS);
    private final LocalDate first;
    private final LocalDate last;

    /** {@code rows} are all rows of the file. Their dates give the file's period. */
    Repeats(
            final LedgerPayments ledger,
            final Asset asset,
            final ImportOrigin origin,
            final List<PaymentRow> rows,
            final Outcomes outcomes) {
        this.ledger = ledger;
        this.asset = asset;
        this.origin = origin;
        this.outcomes = outcomes;
        final List<LocalDate> dates = rows.stream()
                .map(PaymentRow::date)
                .filter(date -> date != null && date.isAfter(FIRST_DAY) && date.isBefore(LAST_DAY))
                .toList();
        first = dates.isEmpty() ? LAST_DAY : Collections.min(dates);
        last = dates.isEmpty() ? FIRST_DAY : Collections.max(dates);
    }

    void check(final List<PaymentRow> news) throws SQLException {
        final LocalDate since = news.stream()
                .flatMap(row ->
                        row.date() == null ? Stream.of(undatedSince) : Stream.of(row.date(), swapped(row.date())))
                .filter(FIRST_DAY::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(FIRST_DAY);
        final Set<Long> accounts = news.stream().map(PaymentRow::account).collect(Collectors.toSet());
        final List<Deposit> deposits = ledger.ofAccounts(accounts, asset.id(), since.minusDays(FORMAT_DAYS));
        pairSameDay(news, deposits);
        holdSimilarReferences(news);
        holdCandidates(news, deposits, true, this::mayRepeat);
        holdCandidates(news, deposits, false, this::mayHaveBeenMisread);
    }

    /** It is not known which row repeats a deposit, so every candidate is held. That explains the deposit. */
    private void holdCandidates(
            final List<PaymentRow> news,
            final List<Deposit> deposits,
            final boolean needsSameAmount,
            final BiPredicate<PaymentRow, Deposit> isCandidate) {
        final Map<List<Long>, Map<List<Object>, List<Deposit>>> kinds = deposits.stream()
                .filter(deposit -> !outcomes.isExplained(deposit))
                .collect(Collectors.groupingBy(
                        deposit -> List.of(deposit.account(), needsSameAmount ? deposit.amount() : 0),
                        Collectors.groupingBy(Repeats::kind, LinkedHashMap::new, Collectors.toList())));
        for (final PaymentRow row : news) {
            final List<Long> key = List.of(row.account(), needsSameAmount ? row.amount() : 0);
            for (final List<Deposit> alike : kinds.getOrDefault(key, Map.of()).values()) {
                final Deposit deposit = alike.get(0);
                if (isCandidate.test(row, deposit)) {
                    hold(row, deposit);
                    if (!outcomes.isExplained(deposit)) {
                        alike.forEach(outcomes::explain);
                    }
                }
            }
        }
    }

    /** Reports the payments that were imported for the file's period and layout, but are no longer in the file. */
    void reportMissing() throws SQLException {
        final List<String> missing = ledger.ofPeriod(origin.layout(), asset.id(), first, last).stream()
                .filter(deposit -> !outcomes.isExplained(deposit))
                .map(deposit ->
                        asset.format(deposit.amount()) + " to account " + deposit.account() + " on " + deposit.date())
                .toList();
        if (!missing.isEmpty()) {
            outcomes.warnings()
                    .add("the statement lacks " + Plural.of(missing.size(), "payment that was", "payments that were")
                            + " credited for its period, which the bank may have taken back: "
                            + String.join(", ", missing.subList(0, Math.min(missing.size(), MAX_LISTED)))
                            + (missing.size() > MAX_LISTED ? ", and more" : ""));
        }
    }

    /** Deposits of one kind are alike in everything that is compared with a row, so one of them is enough. */
    private static List<Object> kind(final Deposit deposit) {
        final ImportOrigin from = deposit.origin();
        return Arrays.asList(
                deposit.date(),
                deposit.creditedOn(),
                from == null ? deposit.reference() == null : deposit.hasBankReference(),
                from == null ? null : new ImportOrigin("", from.layout(), from.reading(), from.label()));
    }

    /** Payments with the same account, amount and day are interchangeable, so each deposit holds only one row. */
    private void pairSameDay(final List<PaymentRow> news, final List<Deposit> deposits) {
        final Map<List<Object>, Deque<Deposit>> byDay = deposits.stream()
                .filter(deposit -> !outcomes.isExplained(deposit) && deposit.date() != null)
                .collect(Collectors.groupingBy(
                        deposit -> List.of(deposit.account(), deposit.amount(), deposit.date()),
                        Collectors.toCollection(ArrayDeque::new)));
        for (final PaymentRow row : news) {
            final Deque<Deposit> same = byDay.get(Arrays.asList(row.account(), row.amount(), row.date()));
            if (same == null || same.isEmpty()) {
                continue;
            }
            final Deposit deposit = same.remove();
            if (differsOnlyInEncoding(row.reference(), deposit.reference())) {
                outcomes.recognise(row, deposit);
            } else {
                outcomes.explain(deposit);
                hold(row, deposit);
            }
        }
    }

    private static boolean differsOnlyInEncoding(final String reference, final String other) {
        return other != null
                && !StandardCharsets.US_ASCII.newEncoder().canEncode(reference)
                && Texts.identity(reference).equals(Texts.identity(other));
    }

    private void holdSimilarReferences(final List<PaymentRow> news) throws SQLException {
        final Map<List<Object>, PaymentRow> byReference = new HashMap<>();
        news.stream()
                .filter(row -> !row.references().isEmpty())
                .forEach(row -> byReference.put(List.of(row.account(), row.amount(), Texts.key(readable(row))), row));
        final List<String> references =
                byReference.values().stream().map(Repeats::readable).toList();
        for (final Deposit deposit : ledger.withReferences(references)) {
            final PaymentRow row =
                    byReference.get(List.of(deposit.account(), deposit.amount(), Texts.key(deposit.reference())));
            if (row != null && deposit.assetId() == asset.id() && !outcomes.isExplained(deposit)) {
                hold(row, deposit);
            }
        }
    }

    private static String readable(final PaymentRow row) {
        return new PaymentId(row.reference()).readable();
    }

    /** Compares a row with a deposit of the same account and amount. */
    private boolean mayRepeat(final PaymentRow row, final Deposit deposit) {
        if (!deposit.isImported()) {
            // Deposits on a network have no reference, and are in no list.
            return row.date() == null
                    ? deposit.reference() != null && deposit.isCreditedSince(undatedSince)
                    : deposit.isCreditedSince(row.date());
        }
        if (isInList(row)) {
            return deposit.date() == null && deposit.origin().label().equals(origin.label());
        }
        final boolean haveOwnIds = hasSameReading(deposit)
                && deposit.hasBankReference()
                && !row.references().isEmpty();
        if (row.date() == null || deposit.date() == null) {
            return !haveOwnIds && deposit.isCreditedSince(row.date() == null ? undatedSince : row.date());
        }
        if (!hasSameReading(deposit) || isInPeriod(deposit)) {
            return isWithin(row, deposit, FORMAT_DAYS);
        }
        return !haveOwnIds && isWithin(row, deposit, POSTING_DAYS);
    }

    /** Compares a row with a deposit of the same account that another reading may have given another amount. */
    private boolean mayHaveBeenMisread(final PaymentRow row, final Deposit deposit) {
        if (!deposit.isImported() || hasSameReading(deposit)) {
            return false;
        }
        if (row.date() != null && row.date().equals(deposit.date())) {
            return true;
        }
        final String layout = deposit.origin().layout();
        if (layout != null && !layout.equals(origin.layout()) || isInList(row)) {
            return false;
        }
        if (row.date() == null || deposit.date() == null) {
            return deposit.isCreditedSince(row.date() == null ? undatedSince : row.date());
        }
        return isInPeriod(deposit) && isWithin(row, deposit, FORMAT_DAYS);
    }

    /** The label identifies a row in a list, such as an airdrop's. A statement's row has a customer's reference. */
    private static boolean isInList(final PaymentRow row) {
        return row.needsLabel()
                && !CustomerReference.isAttemptedIn(row.remittance().description());
    }

    private boolean hasSameReading(final Deposit deposit) {
        return origin.layout().equals(deposit.origin().layout())
                && origin.reading().equals(deposit.origin().reading());
    }

    private boolean isInPeriod(final Deposit deposit) {
        return !deposit.date().isBefore(first) && !deposit.date().isAfter(last);
    }

    /** A spreadsheet may have exchanged the day and the month. */
    private static boolean isWithin(final PaymentRow row, final Deposit deposit, final int days) {
        return Math.abs(ChronoUnit.DAYS.between(row.date(), deposit.date())) <= days
                || swapped(row.date()).equals(deposit.date());
    }

    private static LocalDate swapped(final LocalDate date) {
        return date.getDayOfMonth() > MONTHS
                ? date
                : LocalDate.of(date.getYear(), date.getDayOfMonth(), date.getMonthValue());
    }

    private void hold(final PaymentRow row, final Deposit deposit) {
        if (outcomes.isNew(row)) {
            outcomes.hold(row, "it may repeat " + deposit.describe(asset));
        }
    }
}
