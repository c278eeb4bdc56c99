package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The records of one asset at an EVM deposit address as of a block, in the asset's smallest units.
 *
 * @param rank 1 for the address with the most credited funds.
 * @param addresses 1, or the number of addresses whose sum this is. The address is then empty.
 * @param credited deposits that are in the ledger and not marked as swept, but no more than reconciliation has found.
 * @param uncredited deposits that are in the address's balance, but in no customer's.
 * @param isBeingSwept whether the address has sent a transaction or received gas since those credited deposits began.
 *     They may then be in a wallet already, because a sweep is marked only later.
 */
record UnsweptDeposits(
        long rank,
        String address,
        int account,
        long addresses,
        BigInteger credited,
        BigInteger uncredited,
        boolean isBeingSwept) {

    /** A deposit is in the ledger a moment before its state says so. */
    private static final String LARGEST = """
            WITH here AS NOT MATERIALIZED (
                SELECT ?::text AS network, ?::text AS asset, ?::bigint AS height, ?::bigint AS listed),
              arrived AS NOT MATERIALIZED (SELECT n.*, height, units - missing_units AS backed,
                  EXISTS (SELECT FROM deposits l WHERE l.deposit_id = n.deposit_id OFFSET 0) AS is_booked
                FROM network_deposits n JOIN here USING (network, asset) WHERE block_height <= height),
              unswept AS (SELECT account_id, address, sum(backed) AS backed, min(block_height) AS oldest,
                  max(block_height) AS newest
                FROM (SELECT account_id, address, backed, block_height FROM arrived
                    WHERE state = 'credited' AND swept_height IS NULL
                  UNION ALL SELECT account_id, address, backed, block_height FROM arrived
                    WHERE state = 'credited' AND swept_height > height
                  UNION ALL SELECT account_id, address, backed, block_height FROM arrived
                    WHERE state = 'due' AND is_booked) credits
                GROUP BY account_id, address),
              ranked AS (SELECT u.account_id, address, listed, least(backed, r.units) AS credited,
                  row_number() OVER (ORDER BY backed DESC, address) AS rank,
                  EXISTS (SELECT FROM network_flows f WHERE f.network = here.network AND f.deposit_address = address
                    AND f.block_height BETWEEN oldest AND height OFFSET 0) AS is_being_swept
                FROM unswept u CROSS JOIN here LEFT JOIN reconciliation_addresses r ON r.network = here.network
                  AND r.asset = here.asset AND r.account_id = u.account_id
                  AND r.block_height BETWEEN newest AND height),
              shown AS (SELECT min(rank) AS rank, CASE count(*) WHEN 1 THEN min(address) ELSE '' END AS address,
                  min(account_id) AS account_id, count(*), sum(credited), bool_or(is_being_swept)
                FROM ranked WHERE rank <= listed OR NOT is_being_swept GROUP BY least(rank, listed + 1))
            SELECT shown.*, (SELECT coalesce(sum(backed), 0) FROM arrived WHERE account_id = shown.account_id
                AND state <> 'credited' AND state IN ('seen', 'small', 'due', 'unclaimed') AND NOT is_booked)
            FROM shown ORDER BY rank""";

    /** Lists the largest addresses, and then one sum of the others. That sum omits those that are being swept. */
    static List<UnsweptDeposits> largest(
            final Connection connection, final String network, final String asset, final long height, final long listed)
            throws SQLException {
        return Sql.list(
                connection,
                LARGEST,
                row -> new UnsweptDeposits(
                        row.getLong(1),
                        row.getString(2),
                        row.getInt(3),
                        row.getLong(4),
                        row.getBigDecimal(5).toBigInteger(),
                        row.getBigDecimal(7).toBigInteger(),
                        row.getBoolean(6)),
                network,
                asset,
                height,
                listed);
    }
}
