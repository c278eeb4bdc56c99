package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.NetworkAsset;
import java.math.BigDecimal;
import java.sql.SQLException;

/**
 * Bounds what one account's failed payouts cost. The customer gets amount and fee back, but the exchange has paid the
 * gas. The amount also counts against {@code hourly_limit} until the vault has verified the failure with the nodes,
 * which it may not be able to reach.
 */
final class FailedPayouts {
    private static final int MAX_PER_DAY = 3;

    /** The part of {@code hourly_limit} that an account's failures may use up. */
    private static final BigDecimal MAX_SHARE = new BigDecimal("0.1");

    /** A failure counts as soon as it is mined, since many more could follow before it is confirmed. */
    private static final String RECENT = """
            SELECT count(*),
              coalesce(sum(amount) FILTER (WHERE name = asked AND at > now() - interval '1 hour'), 0) / 1e8
            FROM (SELECT w.amount, a.name, q.asked, coalesce(w.ended_at, now()) AS at
              FROM (SELECT ?::text AS network, ?::text AS asked) q JOIN network_payouts p USING (network)
                JOIN withdrawals w USING (withdrawal_id) JOIN assets a USING (asset_id)
              WHERE w.account_id = ? AND (w.state = 3 AND w.reason IN (?, ?) AND w.ended_at > now() - interval '1 day'
                OR w.state = 1 AND (SELECT sum(f.paid) FROM network_flows f
                  WHERE f.network = p.network AND f.transaction_id = ANY (p.transaction_ids)) = 0)) failed""";

    private FailedPayouts() {}

    /** Whether an account's further withdrawals of an asset have to be held. */
    static boolean areTooMany(final NetworkSession session, final long account, final NetworkAsset asset)
            throws SQLException {
        return session.list(
                        RECENT,
                        row -> row.getLong(1) >= MAX_PER_DAY
                                || asset.hourlyLimit() != null
                                        && row.getBigDecimal(2)
                                                        .compareTo(asset.hourlyLimit()
                                                                .multiply(MAX_SHARE))
                                                > 0,
                        asset.asset(),
                        account,
                        PaymentFinalizer.FAILED_ON_NETWORK,
                        PaymentFinalizer.REFUSED_BY_NETWORK)
                .get(0);
    }
}
