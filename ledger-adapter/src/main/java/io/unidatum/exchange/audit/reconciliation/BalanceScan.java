package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Compares the state machine's balances with the ledger, in the order of accounts. The cursor is the next account to
 * compare. The mark is an account id that selects one window of accounts, which a quick pass compares even if they are
 * unchanged.
 */
record BalanceScan(RunScope scope, ClusterBalances cluster) implements Scan {
    private static final long LEDGER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_MS = 10;

    @Override
    public String name() {
        return "balances";
    }

    @Override
    public void begin(final ScanProgress progress, final ScanProgress previous) {
        progress.mark = previous.nextMark;
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException, InterruptedException {
        if (!PartialSum.areComplete(progress.sums)) {
            // The slice has a long history. The cluster is queried again once the sums have caught up.
            progress.sums = scope.read(connection -> LedgerSums.advance(connection, progress.sums, scope.size()));
            return false;
        }
        final SliceAccounts selection = scope.read(connection -> new SliceAccounts(connection, scope, progress));
        final List<AccountRange> ranges = selection.ranges();
        long last = selection.last();
        if (!ranges.isEmpty()) {
            final List<ClusterBalances.Page> pages = cluster.read(ranges);
            if (!compare(pages, progress)) {
                return false;
            }
            final long reached = pages.get(pages.size() - 1).range().last();
            if (reached < ranges.get(ranges.size() - 1).last()) {
                last = reached;
            }
        }
        progress.sums = List.of();
        progress.nextMark = selection.nextMark();
        if (last == Long.MAX_VALUE) {
            return true;
        }
        progress.cursor = last + 1;
        return false;
    }

    /** Returns false, and keeps the partial sums, if the accounts have too many entries for one step. */
    private boolean compare(final List<ClusterBalances.Page> pages, final ScanProgress progress)
            throws SQLException, InterruptedException {
        awaitLedger(
                pages.stream().mapToLong(ClusterBalances.Page::sequence).max().orElseThrow());
        final BalanceComparison comparison =
                scope.read(connection -> new BalanceComparison(connection, scope, pages, progress.sums));
        if (!PartialSum.areComplete(comparison.sums())) {
            progress.sums = comparison.sums();
            return false;
        }
        for (final BalancesPage.Entry negative : comparison.negatives()) {
            scope.write(connection -> WithdrawalPauses.pauseForNegativeBalance(
                    connection,
                    negative.account(),
                    negative.assetId(),
                    Math.min(negative.available(), negative.held())));
        }
        LedgerSums.checkpoint(scope, comparison.newCheckpoints());
        progress.findings.addAll(comparison.findings());
        comparison.suspects().forEach(progress::suspect);
        return true;
    }

    private void awaitLedger(final long sequence) throws SQLException, InterruptedException {
        final long beganNs = System.nanoTime();
        while (true) {
            final long reached =
                    scope.reading().transact(connection -> Math.max(0, LedgerProgress.request(connection, sequence)));
            if (reached >= sequence) {
                return;
            }
            if (System.nanoTime() - beganNs > LEDGER_TIMEOUT_NS) {
                throw new IllegalStateException("the ledger is at event " + reached + " and does not reach " + sequence
                        + ": is the ledger adapter running?");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }
}
