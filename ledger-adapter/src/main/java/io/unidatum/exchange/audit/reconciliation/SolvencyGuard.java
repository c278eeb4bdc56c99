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
    private static final int CONFIRMATIONS = 2;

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
        return suspicions.values().stream()
                .anyMatch(each -> each.confirmations < CONFIRMATIONS && each.runs <= MAX_EARLY_RUNS);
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
        final BigDecimal shortfall = hasDemoBalances ? coverage.shortfall().min(coverage.loss()) : coverage.shortfall();
        if (shortfall.signum() <= 0) {
            suspicions.remove(asset);
            database.change(connection -> WithdrawalPauses.markCovered(connection, asset));
            return;
        }
        final Suspicion suspicion = suspicions.computeIfAbsent(asset, key -> new Suspicion());
        if (!suspicion.hasCaughtUp(coverage.scans())) {
            return;
        }
        final BigDecimal confirmed = shortfall.min(suspicion.lastShortfall);
        suspicion.lastShortfall = shortfall;
        suspicion.confirmations++;
        if (suspicion.confirmations >= CONFIRMATIONS
                && database.transact(connection -> WithdrawalPauses.pause(connection, asset, confirmed))) {
            LOGGER.error("event=withdrawals_paused asset={} shortfall={}", asset, confirmed.toBigInteger());
        }
    }

    private static final class Suspicion {
        private final Map<String, Long> targets = new HashMap<>();
        private BigDecimal lastShortfall = BigDecimal.ZERO;
        private long confirmations;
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
