package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.api.ApiError;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Computes the opening, closing and running balances of statements. The first account is the master. Thread safe. */
record Statements(History history, Duration maxWait) {
    /** No client waits for longer, so further steps would be wasted. */
    private static final long MAX_DURATION_NS = TimeUnit.SECONDS.toNanos(15);

    /** Returns the totals before a time, once the ledger has stored the given event. */
    CompletableFuture<Totals> totalsBefore(final List<Long> accounts, final long timeNs, final long sequence) {
        return compute(accounts, PastTotals.beforeTime(accounts, timeNs, PastTotals.ROWS_PER_STEP), sequence);
    }

    /**
     * The totals at both ends of a period.
     *
     * @param sequence the ledger's position, up to which the closing totals include the period's entries.
     */
    record Period(List<StatementLine> lines, long sequence) {}

    /** Returns the totals at both ends of a period, once the ledger has stored the given event. */
    CompletableFuture<Period> period(
            final List<Long> accounts, final long fromNs, final long beforeNs, final long sequence) {
        final PastTotals atEnd = PastTotals.beforeTime(accounts, beforeNs, PastTotals.ROWS_PER_STEP);
        return totalsBefore(accounts, fromNs, sequence).thenCompose(opening -> compute(accounts, atEnd, sequence)
                .thenApply(closing -> new Period(opening.until(closing), atEnd.sequence())));
    }

    /** Returns the totals before the event of a stored entry. */
    CompletableFuture<Totals> totalsBefore(final List<Long> accounts, final LedgerEntry entry) {
        return compute(accounts, PastTotals.beforeEvent(accounts, entry.sequence()), entry.sequence());
    }

    /** Returns the total of its account and asset after each entry of a page. */
    CompletableFuture<Map<LedgerEntry, Long>> running(final List<Long> accounts, final Page<LedgerEntry> page) {
        if (page.rows().isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        final List<LedgerEntry> entries = page.rows().stream()
                .sorted(Comparator.comparingLong(LedgerEntry::sequence).thenComparingInt(LedgerEntry::entry))
                .toList();
        final LedgerEntry first = entries.get(0);
        final LedgerEntry last = entries.get(entries.size() - 1);
        final ArchiveGap gap = page.archived();
        if (gap != null && first.timeNs() < gap.toNs() && last.timeNs() >= gap.fromNs()) {
            throw gap.error();
        }
        return compute(accounts, PastTotals.beforeEvent(accounts, first.sequence()), last.sequence())
                .thenApply(totals -> {
                    final Map<LedgerEntry, Long> balances = new HashMap<>();
                    entries.forEach(entry -> balances.put(entry, totals.book(entry)));
                    return balances;
                });
    }

    private CompletableFuture<Totals> compute(final List<Long> accounts, final PastTotals past, final long sequence) {
        return step(accounts.get(0), past, sequence, System.nanoTime() + MAX_DURATION_NS);
    }

    private CompletableFuture<Totals> step(
            final long account, final PastTotals past, final long sequence, final long deadlineNs) {
        return history.query(account, new History.Need(sequence, maxWait), past::step)
                .thenCompose(totals -> {
                    if (totals != null) {
                        return CompletableFuture.completedFuture(totals);
                    }
                    if (System.nanoTime() - deadlineNs >= 0) {
                        throw ApiError.unavailable(
                                "HISTORY_UNAVAILABLE",
                                "the account has too many entries to add up now: try again later");
                    }
                    return step(account, past, past.sequence(), deadlineNs);
                });
    }
}
