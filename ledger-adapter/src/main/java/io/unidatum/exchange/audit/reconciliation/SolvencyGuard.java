package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pauses an asset's withdrawals when two runs confirm a shortfall. Used by one thread, for one term of the adapter. */
final class SolvencyGuard {
    private static final Logger LOGGER = LoggerFactory.getLogger(SolvencyGuard.class);

    /** After this many early runs, an unconfirmed shortfall is rechecked at the normal interval. */
    private static final int MAX_EARLY_RUNS = 8;

    private final Database database;
    private final boolean hasDemoBalances;
    private final Map<String, Suspicion> suspicions = new HashMap<>();

    /**
     * Creates the guard. Demo balances have no on-chain backing, so if {@code hasDemoBalances} is set, a shortfall
     * counts only up to the amount that was actually lost.
     */
    SolvencyGuard(final Database database, final boolean hasDemoBalances) {
        this.database = database;
        this.hasDemoBalances = hasDemoBalances;
    }

    /** Whether the next run should start early, to confirm or dismiss a shortfall. */
    boolean wantsEarlyRun() {
        return suspicions.values().stream().anyMatch(each -> !each.isConfirmed && each.runs <= MAX_EARLY_RUNS);
    }

    /**
     * Processes the result of a run. A suspected shortfall in an asset that the run could not assess is neither
     * confirmed nor cleared.
     *
     * @param recovered the networks for which the database contained every signed payment before the run began. On
     *     other networks, a payment missing from a restored database would look like theft.
     */
    void onRun(final List<Coverage> assets, final Set<String> recovered) throws SQLException {
        suspicions.values().forEach(suspicion -> suspicion.runs++);
        for (final Coverage coverage : assets) {
            if (recovered.containsAll(coverage.scans().keySet())) {
                assess(coverage);
            }
        }
    }

    private void assess(final Coverage coverage) throws SQLException {
        final String asset = coverage.asset();
        if (shortfall(coverage).signum() <= 0) {
            suspicions.remove(asset);
            database.change(connection -> WithdrawalPauses.markCovered(connection, asset));
            return;
        }
        final Suspicion suspicion = suspicions.computeIfAbsent(asset, key -> new Suspicion());
        if (!suspicion.hasCaughtUp(coverage.scans())) {
            return;
        }
        final BigDecimal confirmed = suspicion.last == null ? BigDecimal.ZERO : agreed(suspicion.last, coverage);
        suspicion.last = coverage;
        suspicion.isConfirmed = confirmed.signum() > 0;
        if (suspicion.isConfirmed
                && database.transact(connection -> WithdrawalPauses.pause(connection, asset, confirmed))) {
            LOGGER.error("event=withdrawals_paused asset={} shortfall={}", asset, confirmed.toBigInteger());
        }
    }

    /** Returns the shortfall on which two runs agree. Frozen funds count only if both name the same address. */
    private BigDecimal agreed(final Coverage first, final Coverage second) {
        return shortfall(first)
                .subtract(first.frozenUnlike(second))
                .min(shortfall(second).subtract(second.frozenUnlike(first)));
    }

    private BigDecimal shortfall(final Coverage coverage) {
        return hasDemoBalances ? coverage.shortfall().min(coverage.loss()) : coverage.shortfall();
    }

    private static final class Suspicion {
        private final Map<String, Long> targets = new HashMap<>();
        private Coverage last;
        private boolean isConfirmed;
        private long runs;

        /**
         * Whether each network has been scanned up to its target height. The lowest target seen so far is used, because
         * on a fast chain the scanner always trails the latest target by a few blocks.
         */
        boolean hasCaughtUp(final Map<String, Coverage.Scan> scans) {
            scans.forEach((network, scan) -> targets.merge(network, scan.target(), Math::min));
            return scans.entrySet().stream().allMatch(scan -> scan.getValue().height() >= targets.get(scan.getKey()));
        }
    }
}
