package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.CamtFile;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.runtime.Plural;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds back the rows that may repeat a deposit which no row of the file accounts for. The file may have such a
 * deposit under another id, because its text, its date, its reference or the reading has changed.
 *
 * @param period the dates of the file's rows.
 */
record Repeats(Asset asset, ImportOrigin origin, NavigableSet<LocalDate> period, Outcomes outcomes) {
    /** A pending payment is posted within this many days. A weekly standing order is further apart. */
    private static final int POSTING_DAYS = 5;

    /** Two formats may differ by this many days, if one has the booking date and the other the value date. */
    private static final int FORMAT_DAYS = 14;

    /** A row without a date is compared with the deposits that were credited within this many days. */
    private static final int UNDATED_DAYS = 90;

    private static final int MONTHS = 12;
    private static final int MAX_LISTED = 5;

    void check(final LedgerPayments ledger, final List<PaymentRow> news) throws SQLException {
        final LocalDate since = news.stream()
                .flatMap(row -> Stream.of(earliest(row), swapped(earliest(row))))
                .min(Comparator.naturalOrder())
                .orElse(LocalDate.EPOCH);
        final Set<Long> accounts = news.stream().map(PaymentRow::account).collect(Collectors.toSet());
        final List<Deposit> deposits = ledger.ofAccounts(accounts, asset.id(), since.minusDays(FORMAT_DAYS));
        pairSameDay(news, deposits);
        final Map<List<Long>, List<PaymentRow>> byAmount =
                news.stream().collect(Collectors.groupingBy(row -> List.of(row.account(), row.amount())));
        final Map<Long, List<PaymentRow>> byAccount = news.stream().collect(Collectors.groupingBy(PaymentRow::account));
        for (final Deposit deposit : deposits) {
            holdAll(deposit, byAmount.get(List.of(deposit.account(), deposit.amount())), this::mayRepeat);
            if (deposit.origin() != null && !hasSameReading(deposit)) {
                holdAll(deposit, byAccount.get(deposit.account()), this::mayHaveBeenMisread);
            }
        }
        if (!period.isEmpty()) {
            reportMissing(ledger.ofPeriod(origin.layout(), asset.id(), period.first(), period.last()));
        }
    }

    /** Payments with the same account, amount and day are interchangeable, so each deposit holds only one row. */
    private void pairSameDay(final List<PaymentRow> news, final List<Deposit> deposits) {
        final Map<List<Object>, Deque<Deposit>> byDay = deposits.stream()
                .filter(deposit -> outcomes.isOpen(deposit) && deposit.date() != null)
                .collect(Collectors.groupingBy(
                        deposit -> List.of(deposit.account(), deposit.amount(), deposit.date()),
                        Collectors.toCollection(ArrayDeque::new)));
        for (final PaymentRow row : news) {
            final Deque<Deposit> same = byDay.get(Arrays.asList(row.account(), row.amount(), row.date()));
            final Deposit deposit = same == null ? null : same.poll();
            // Another encoding changes only the letters of a reference that are not ASCII.
            if (deposit != null && !row.reference().matches("\\p{ASCII}*") && hasSimilarReference(row, deposit)) {
                outcomes.recognise(row, deposit);
            } else if (deposit != null) {
                hold(row, deposit);
            }
        }
    }

    /** It is not known which row repeats a deposit, so every candidate is held. */
    private void holdAll(
            final Deposit deposit, final List<PaymentRow> rows, final BiPredicate<PaymentRow, Deposit> test) {
        if (rows != null && outcomes.isOpen(deposit)) {
            rows.stream().filter(row -> test.test(row, deposit)).forEach(row -> hold(row, deposit));
        }
    }

    /** Compares a row with a deposit of the same account and amount. */
    private boolean mayRepeat(final PaymentRow row, final Deposit deposit) {
        if (deposit.origin() == null) {
            // Deposits on a network have no reference, and are in no list.
            return (row.date() != null || deposit.reference() != null) && deposit.isCreditedSince(earliest(row));
        }
        if (row.isInList()) {
            return deposit.date() == null && deposit.origin().label().equals(origin.label());
        }
        final boolean haveOwnIds = hasSameReading(deposit)
                && deposit.hasBankReference()
                && !row.references().isEmpty()
                && !hasSimilarReference(row, deposit);
        if (row.date() == null || deposit.date() == null) {
            return !haveOwnIds && deposit.isCreditedSince(earliest(row));
        }
        if (!hasSameReading(deposit) || isInPeriod(deposit)) {
            return isWithin(row, deposit, FORMAT_DAYS);
        }
        return !haveOwnIds && isWithin(row, deposit, POSTING_DAYS);
    }

    /** Compares a row with a deposit of the same account that another reading may have given another amount. */
    private boolean mayHaveBeenMisread(final PaymentRow row, final Deposit deposit) {
        final String layout = deposit.origin().layout();
        final boolean mayShareLayout = layout == null || layout.equals(origin.layout());
        if (row.date() == null || deposit.date() == null) {
            return mayShareLayout && mayRepeat(row, deposit);
        }
        final int days = isInPeriod(deposit) ? FORMAT_DAYS : POSTING_DAYS;
        return origin.fileHash().equals(deposit.origin().fileHash())
                || isWithin(row, deposit, mayShareLayout ? days : 0);
    }

    private void reportMissing(final List<Deposit> ofPeriod) {
        final List<String> missing = ofPeriod.stream()
                .filter(outcomes::isOpen)
                .map(each -> asset.format(each.amount()) + " to account " + each.account() + " on " + each.date())
                .toList();
        if (!missing.isEmpty()) {
            outcomes.warnings()
                    .add("the statement lacks " + Plural.of(missing.size(), "payment that was", "payments that were")
                            + " credited for its period, which the bank may have taken back: "
                            + String.join(", ", missing.subList(0, Math.min(missing.size(), MAX_LISTED)))
                            + (missing.size() > MAX_LISTED ? ", and more" : ""));
        }
    }

    private boolean hasSameReading(final Deposit deposit) {
        return origin.reading().equals(deposit.origin().reading())
                && (origin.reading().equals(CamtFile.NAME)
                        || origin.layout().equals(deposit.origin().layout()));
    }

    private static boolean hasSimilarReference(final PaymentRow row, final Deposit deposit) {
        return Texts.identity(row.reference()).equals(Texts.identity(deposit.reference()));
    }

    private boolean isInPeriod(final Deposit deposit) {
        return period.floor(deposit.date()) != null && period.ceiling(deposit.date()) != null;
    }

    /** Returns the first day on which a row can have been credited. */
    private static LocalDate earliest(final PaymentRow row) {
        return row.date() == null ? LocalDate.now(ZoneOffset.UTC).minusDays(UNDATED_DAYS) : row.date();
    }

    /** Another reading may have exchanged the day and the month. */
    private static boolean isWithin(final PaymentRow row, final Deposit deposit, final int days) {
        return Math.abs(ChronoUnit.DAYS.between(row.date(), deposit.date())) <= days
                || swapped(row.date()).equals(deposit.date());
    }

    private static LocalDate swapped(final LocalDate date) {
        final int day = date.getDayOfMonth();
        return day > MONTHS ? date : LocalDate.of(date.getYear(), day, date.getMonthValue());
    }

    private void hold(final PaymentRow row, final Deposit deposit) {
        outcomes.explained().add(deposit.id());
        final String reference = Objects.toString(deposit.reference(), "no reference");
        final String credit = " that was credited on " + deposit.creditedOn() + " (" + reference + ")";
        outcomes.hold(row, "it may repeat the payment of " + asset.format(deposit.amount()) + credit);
    }
}
