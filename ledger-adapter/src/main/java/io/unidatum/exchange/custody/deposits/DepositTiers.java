package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Confirmations;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Decides when a deposit has enough confirmations, and when small deposits add up to the minimum. */
final class DepositTiers {
    private static final String TOGETHER = "together with other recent deposits, it needs more confirmations";
    private static final String SEEN = OpenDeposit.SELECT + "AND d.state = 'seen' ORDER BY d.block_height";

    /**
     * Sums recent deposits across all accounts of a firm, because a customer could otherwise split a deposit among
     * sub-accounts at no cost.
     */
    private static final String RECENT = """
            SELECT coalesce(sum(d.amount), 0) >= t.threshold
            FROM (SELECT ?::text AS network, ?::bigint AS threshold) t
              JOIN network_deposits d USING (network) JOIN accounts a USING (account_id)
            WHERE d.asset = ? AND d.block_height > ? AND d.block_height <= ?
              AND d.state IN ('seen', 'small', 'due', 'credited') AND coalesce(a.master_account, a.account_id) =
                (SELECT coalesce(master_account, account_id) FROM accounts WHERE account_id = ?)
            GROUP BY t.threshold""";

    private static final String EXPLAIN = """
            UPDATE network_deposits SET reason = '%s'
            WHERE network = ? AND deposit_id = decode(?, 'hex') AND reason IS NULL""".formatted(TOGETHER);
    private static final String CERTAIN = """
            UPDATE network_deposits
            SET state = CASE WHEN amount < ? THEN 'small' ELSE 'due' END, reason = nullif(reason, ?)
            WHERE deposit_id = decode(?, 'hex')""";
    private static final String ENOUGH = """
            WITH own AS (SELECT * FROM network_deposits WHERE account_id = ? AND network = ? AND asset = ?
              AND (state = 'small' OR deposit_id = decode(?, 'hex')))
            UPDATE network_deposits SET state = 'due'
            WHERE deposit_id IN (SELECT deposit_id FROM own)
              AND (SELECT sum(amount) FROM own WHERE missing_units < units) >= ?""";

    private final NetworkSession session;

    DepositTiers(final NetworkSession session) {
        this.session = session;
    }

    /** Marks confirmed deposits as due or small, and returns those that need more blocks. */
    List<OpenDeposit> promote(final Head head) throws SQLException {
        final List<OpenDeposit> unconfirmed = new ArrayList<>();
        for (final OpenDeposit seen : session.list(SEEN, OpenDeposit::read)) {
            final NetworkAsset asset = session.settings().asset(seen.arrival().asset());
            if (asset == null || !session.scales().agree(asset)) {
                continue;
            }
            if (!isConfirmed(seen, asset, head)) {
                unconfirmed.add(seen);
            } else if (isPartOfALargerSum(seen, asset, head)) {
                session.change(EXPLAIN, seen.id());
            } else {
                promote(seen, asset);
            }
        }
        return unconfirmed;
    }

    /** Whether a deposit has the confirmations that its own amount needs. */
    boolean isConfirmed(final OpenDeposit deposit, final NetworkAsset asset, final Head head) {
        return session.settings().confirmations(asset).areMet(head, deposit.height(), deposit.amountIn(asset))
                && (!deposit.arrival().mined() || Confirmations.isMature(head, deposit.height()));
    }

    /** Applies the tiers to the sum of a firm's recent deposits, so that splitting a deposit does not avoid them. */
    private boolean isPartOfALargerSum(final OpenDeposit deposit, final NetworkAsset asset, final Head head)
            throws SQLException {
        final Confirmations confirmations = session.settings().confirmations(asset);
        for (final long threshold : confirmations.thresholdsAbove(deposit.amountIn(asset))) {
            final long confirmed = confirmations.confirmedHeight(head, threshold);
            if (confirmed < deposit.height() && reaches(deposit, confirmed, threshold)) {
                return true;
            }
        }
        return false;
    }

    private boolean reaches(final OpenDeposit deposit, final long afterHeight, final long threshold)
            throws SQLException {
        final String asset = deposit.arrival().asset();
        return session.list(
                        RECENT,
                        row -> row.getBoolean(1),
                        threshold,
                        asset,
                        afterHeight,
                        deposit.height(),
                        deposit.account())
                .contains(true);
    }

    private void promote(final OpenDeposit seen, final NetworkAsset asset) throws SQLException {
        final long minimum = asset.minimumAmount();
        session.database().byIndex(connection -> {
            Sql.change(connection, CERTAIN, minimum, TOGETHER, seen.id());
            return Sql.change(connection, ENOUGH, seen.account(), session.name(), asset.asset(), seen.id(), minimum);
        });
    }
}
