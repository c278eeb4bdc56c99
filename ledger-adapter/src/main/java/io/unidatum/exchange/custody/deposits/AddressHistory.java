package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.NetworkAsset;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.Set;

/**
 * The recorded activity of a deposit address up to a block, excluding the deposit being verified, in the asset's
 * smallest units.
 *
 * @param sent the amount that the exchange's own transactions removed, including fees, less gas funding.
 * @param committed other deposits that are credited, on their way to the cluster, or refused and left at the address.
 * @param pending other deposits that are still open.
 */
public record AddressHistory(BigInteger sent, BigInteger committed, BigInteger pending) {
    private static final String IS_INCOMPLETE = """
            SELECT FROM network_deposits d WHERE network = ? AND account_id = ? AND block_height <=
              (SELECT max(block_height) FROM network_flows
                WHERE network = d.network AND deposit_address IS NULL AND cost IS NOT NULL)
            LIMIT 1""";

    /**
     * If some transactions during the address's lifetime could not be attributed, the sums start at the first sweep
     * after the last such transaction or, failing that, at the latest sweep.
     */
    private static final String SUMS = """
            WITH here AS (SELECT ?::text AS network, ?::bigint AS account_id, ?::text AS address, ?::text AS asset,
                ?::bigint AS height, ?::numeric AS unit),
              own AS (SELECT d.* FROM network_deposits d JOIN here USING (network, account_id, address, asset)
                WHERE block_height <= height AND state IN ('seen', 'small', 'due', 'credited', 'unclaimed')),
              gap AS (SELECT max(block_height) AS last FROM network_flows
                WHERE network = (SELECT network FROM here) AND deposit_address = 'unknown'),
              start AS (SELECT coalesce(min(swept_height) FILTER (WHERE swept_height >= last), max(swept_height), -1)
                  AS since FROM own, gap WHERE block_height <= last),
              others AS (SELECT greatest(d.units - d.missing_units, ceil(l.amount * unit)) AS units,
                  l.amount IS NOT NULL OR d.state IN ('credited', 'unclaimed')
                    OR encode(d.deposit_id, 'hex') = ANY (?) AS is_committed
                FROM own d LEFT JOIN deposits l USING (deposit_id), here, start
                WHERE d.deposit_id <> decode(?, 'hex') AND (d.swept_height <= since) IS NOT TRUE)
            SELECT (SELECT coalesce(-sum(f.at_addresses), 0)
                FROM here, start, network_flows fee JOIN network_flows f USING (network, transaction_id)
                WHERE fee.network = here.network AND fee.deposit_address = here.address AND f.asset = here.asset
                  AND fee.block_height > since AND fee.block_height <= height
                  AND f.transaction_id NOT IN (SELECT transaction_id FROM own)),
              coalesce(sum(units) FILTER (WHERE is_committed), 0),
              coalesce(sum(units) FILTER (WHERE NOT is_committed), 0)
            FROM others""";

    private static final int SCALE = 8;

    /** Whether {@link FlowAttribution} has yet to look up transactions that may concern the address. */
    public static boolean isIncomplete(final NetworkSession session, final long account) throws SQLException {
        return !session.list(IS_INCOMPLETE, row -> true, account).isEmpty();
    }

    /**
     * Reads the history of a deposit's address.
     *
     * @param inFlight ids of the deposits that were sent to the cluster and may not be in the ledger yet.
     */
    static AddressHistory read(
            final NetworkSession session, final OpenDeposit deposit, final long height, final Set<String> inFlight)
            throws SQLException {
        final NetworkAsset asset = session.settings().asset(deposit.arrival().asset());
        return read(session, deposit.account(), asset, height, inFlight, deposit.id());
    }

    /** Returns the excess of an address's committed deposits over its receipts; 0 while its history is incomplete. */
    public static BigInteger shortfall(
            final NetworkSession session,
            final long account,
            final NetworkAsset asset,
            final long height,
            final BigInteger balance)
            throws SQLException {
        if (isIncomplete(session, account)) {
            return BigInteger.ZERO;
        }
        return read(session, account, asset, height, Set.of(), "")
                .uncommitted(balance)
                .negate()
                .max(BigInteger.ZERO);
    }

    /** Returns what an address has received in addition to all of its recorded deposits. */
    static BigInteger surplus(
            final NetworkSession session,
            final long account,
            final NetworkAsset asset,
            final long height,
            final BigInteger balance)
            throws SQLException {
        final AddressHistory history = read(session, account, asset, height, Set.of(), "");
        return history.uncommitted(balance).subtract(history.pending()).max(BigInteger.ZERO);
    }

    private static AddressHistory read(
            final NetworkSession session,
            final long account,
            final NetworkAsset asset,
            final long height,
            final Set<String> inFlight,
            final String exceptDeposit)
            throws SQLException {
        return session.list(
                        SUMS,
                        row -> new AddressHistory(
                                row.getBigDecimal(1).toBigInteger(),
                                row.getBigDecimal(2).toBigInteger(),
                                row.getBigDecimal(3).toBigInteger()),
                        account,
                        session.own().deposit(Math.toIntExact(account)),
                        asset.asset(),
                        height,
                        BigDecimal.ONE.movePointRight(asset.places() - SCALE),
                        inFlight.toArray(String[]::new),
                        exceptDeposit)
                .get(0);
    }

    /**
     * Returns the amount received but not committed, given the balance after the same block. No credit may exceed it.
     */
    BigInteger uncommitted(final BigInteger balance) {
        return balance.add(sent).subtract(committed);
    }
}
