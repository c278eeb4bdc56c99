package io.unidatum.exchange.custody.withdrawals;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;

/**
 * Writes the table {@code withdrawal_claims}. A withdrawal is claimed before it can be paid, and also before it is
 * refunded without proof. Each withdrawal has only one claim, so no two threads or payers can do both. The view
 * {@code open_withdrawals} has the rule by which a claim is granted.
 */
public final class WithdrawalClaims {
    /** An SQL condition that is true if claims may be missing, as after an upgrade, a restore or a failover. */
    static final String MAY_BE_LOST =
            "NOT EXISTS (SELECT FROM withdrawal_payers WHERE claims_of = database_identity())";

    /** An SQL condition on {@code open_withdrawals}. Only a clerk can tell whether one of another asset was paid. */
    public static final String IS_CUSTODIANS = "ARRAY[asset] <@ (SELECT custodian_assets FROM withdrawal_payers)";

    private static final String END_REPORTED_UNPAID = """
            DELETE FROM withdrawal_claims c WHERE is_reported_unpaid AND EXISTS (SELECT FROM open_withdrawals
              WHERE withdrawal_id = c.withdrawal_id AND (held_state = 'rejected' OR %s))""".formatted(IS_CUSTODIANS);
    private static final String ADD_CUSTODIANS_ASSET = """
            UPDATE withdrawal_payers SET custodian_assets = custodian_assets || ?::text
            WHERE ? <> ALL (custodian_assets)""";
    private static final String NAME_ASSETS = """
            INSERT INTO withdrawal_payers (adapter_assets) VALUES (?)
            ON CONFLICT (only_row) DO UPDATE SET adapter_assets = excluded.adapter_assets""";
    private static final String CLAIM = """
            INSERT INTO withdrawal_claims AS c (withdrawal_id, payer)
            SELECT withdrawal_id, %s FROM open_withdrawals WHERE %s
            ON CONFLICT (withdrawal_id) DO UPDATE SET is_reported_unpaid = false WHERE c.payer = excluded.payer""";
    private static final String ALL = CLAIM.formatted("payer", "true");
    private static final String FOR_ADAPTER =
            CLAIM.formatted("payer", "withdrawal_id = ? AND payer = 'adapter' AND obstacles = '{}'");
    private static final String FOR_OUTSIDE = CLAIM.formatted(
            "payer", "withdrawal_id = ANY (?) AND payer = 'outside' AND " + WithdrawalAssignments.IS_TO_OFFER);
    private static final String FOR_REFUND =
            CLAIM.formatted("'nobody'", "withdrawal_id = ? AND stop_reason IS NOT NULL AND NOT may_be_paid");

    private WithdrawalClaims() {}

    /** Claims a withdrawal for the ledger adapter. Returns false if it must not be paid now. */
    public static boolean forAdapter(final Connection connection, final long id) throws SQLException {
        return Sql.change(connection, FOR_ADAPTER, id) > 0;
    }

    /** Lets clerks and the custodian see withdrawals as payable. Returns the number of those that were claimed. */
    static int forOutside(final Connection connection, final Collection<Long> ids, final boolean isUpgrading)
            throws SQLException {
        return Sql.change(connection, FOR_OUTSIDE, ids.toArray(Long[]::new), isUpgrading);
    }

    /** Claims a stopped withdrawal for its refund. Returns false if a payer may have taken it. */
    static boolean forRefund(final Connection connection, final long id) throws SQLException {
        return Sql.change(connection, FOR_REFUND, id) > 0;
    }

    /** Records which assets the ledger adapter pays. A withdrawal that is already claimed keeps its payer. */
    static void nameAssets(final Connection connection, final Collection<String> assets) throws SQLException {
        Sql.change(connection, NAME_ASSETS, (Object) assets.toArray(String[]::new));
    }

    /** Replaces the claims that may have been lost, by claiming every open withdrawal for its payer. */
    static void replaceLost(final Connection connection) throws SQLException {
        Sql.change(connection, ALL);
        Sql.change(connection, "UPDATE withdrawal_payers SET claims_of = database_identity()");
    }

    /** Declares that claims may have been lost, for a recovery that has left the database's identity unchanged. */
    public static void distrust(final Connection connection) throws SQLException {
        Sql.change(connection, "UPDATE withdrawal_payers SET claims_of = NULL");
    }

    /** Records that the custodian pays an asset. */
    public static void addCustodiansAsset(final Connection connection, final String asset) throws SQLException {
        Sql.change(connection, ADD_CUSTODIANS_ASSET, asset, asset);
    }

    /** Records the custodian's statement that it has not paid a withdrawal, and will not until it is listed again. */
    public static void reportUnpaid(final Connection connection, final long id) throws SQLException {
        Sql.change(connection, "UPDATE withdrawal_claims SET is_reported_unpaid = true WHERE withdrawal_id = ?", id);
    }

    /** Ends the claims that the custodian has reported as unpaid, if the asset is its own or operators agree. */
    public static void endReportedUnpaid(final Connection connection) throws SQLException {
        Sql.change(connection, END_REPORTED_UNPAID);
    }
}
