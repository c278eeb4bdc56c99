package io.unidatum.exchange.custody.withdrawals;

import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.migration.StoredEncoding;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Tells the database who pays what during one term, and offers the payable withdrawals of all other assets to clerks
 * and the custodian. Not thread safe.
 */
final class WithdrawalAssignments {
    /**
     * An SQL condition on {@code open_withdrawals}. Its parameter is true during a rolling upgrade, in which a process
     * of the previous release may show any accepted withdrawal as payable without a claim.
     */
    static final String IS_TO_OFFER =
            "(obstacles = '{}' AND claimed_at IS NULL OR ? AND check_state = 'accepted' AND NOT may_be_paid"
                    + " AND held_state IS NULL)";

    private static final String TO_OFFER =
            "SELECT withdrawal_id FROM open_withdrawals WHERE payer = 'outside' AND " + IS_TO_OFFER;

    private final Set<String> adapterAssets;
    private final Database database;
    private final LedgerBarrier barrier;
    private boolean areAssetsNamed;
    private boolean isUpgrading = true;

    WithdrawalAssignments(final Set<String> adapterAssets, final Database database, final LedgerBarrier barrier) {
        this.adapterAssets = adapterAssets;
        this.database = database;
        this.barrier = barrier;
    }

    /** Whether this term has yet to name its assets, which it must do even if no withdrawal is open. */
    boolean isNew() {
        return !areAssetsNamed;
    }

    /** Runs one step and returns the work count. */
    int doWork() throws SQLException {
        final boolean mayBeLost =
                database.unfenced().byIndex(connection -> Sql.is(connection, "SELECT " + WithdrawalClaims.MAY_BE_LOST));
        if (!areAssetsNamed || mayBeLost) {
            // A restored database must first read the withdrawals that it has lost.
            final boolean isCaughtUp = mayBeLost && barrier.await();
            database.change(connection -> {
                WithdrawalClaims.nameAssets(connection, adapterAssets);
                if (isCaughtUp) {
                    WithdrawalClaims.replaceLost(connection);
                }
            });
            areAssetsNamed = true;
            return 0;
        }
        return offer();
    }

    private int offer() throws SQLException {
        final List<Long> ids = database.unfenced().byIndex(connection -> {
            isUpgrading = isUpgrading && StoredEncoding.version(connection) < EncodingVersions.SAFEGUARDS;
            return Sql.list(connection, TO_OFFER, row -> row.getLong(1), isUpgrading);
        });
        if (ids.isEmpty() || !barrier.await()) {
            return 0;
        }
        return database.byIndex(connection -> WithdrawalClaims.forOutside(connection, ids, isUpgrading));
    }
}
