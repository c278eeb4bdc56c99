package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.runtime.Daemons;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Reads ranges of accounts from the state machine. Pages are small, so that a query never delays matching, and each
 * takes a round of consensus. Several ranges are therefore requested concurrently. Thread safe.
 */
final class ClusterBalances {
    private static final int MAX_IN_FLIGHT = 32;

    /** A range needs more than one page only if it has balances that PostgreSQL lacks, or many empty accounts. */
    private static final int MAX_PAGES_PER_RANGE = 16;

    private final BalanceSource source;
    private final ExecutorService threads = Daemons.pool("reconciliation-query", MAX_IN_FLIGHT, MAX_IN_FLIGHT);

    /** All non-zero balances of a range of accounts, as of an event. */
    record Page(AccountRange range, long sequence, List<BalancesPage.Entry> entries) {}

    ClusterBalances(final BalanceSource source) {
        this.source = source;
    }

    /**
     * Returns the pages of the given ranges in order. The result stops early if a range has far more balances than
     * expected.
     */
    List<Page> read(final List<AccountRange> ranges) throws InterruptedException {
        final List<Page> pages = new ArrayList<>();
        final Deque<Future<List<Page>>> inFlight = new ArrayDeque<>();
        int requested = 0;
        try {
            for (final AccountRange range : ranges) {
                while (requested < ranges.size() && inFlight.size() < MAX_IN_FLIGHT) {
                    final AccountRange next = ranges.get(requested++);
                    inFlight.add(threads.submit(() -> read(next)));
                }
                pages.addAll(inFlight.remove().get());
                if (pages.get(pages.size() - 1).range().last() < range.last()) {
                    break;
                }
            }
            // Wait for the remaining requests, so that the thread pool is free for the next call.
            for (final Future<List<Page>> unused : inFlight) {
                unused.get();
            }
            return pages;
        } catch (final ExecutionException ex) {
            throw ex.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(ex.getCause());
        }
    }

    private List<Page> read(final AccountRange range) {
        final List<Page> pages = new ArrayList<>();
        long cursor = range.first();
        boolean hasMore = true;
        while (hasMore && pages.size() < MAX_PAGES_PER_RANGE) {
            final BalancesPage page = source.page(cursor);
            hasMore = page.nextCursor() != 0 && page.nextCursor() <= range.last();
            final AccountRange covered = new AccountRange(cursor, hasMore ? page.nextCursor() - 1 : range.last());
            final List<BalancesPage.Entry> entries = page.entries().stream()
                    .filter(entry -> covered.contains(entry.account()))
                    .toList();
            pages.add(new Page(covered, page.sequence(), entries));
            cursor = page.nextCursor();
        }
        return pages;
    }
}
