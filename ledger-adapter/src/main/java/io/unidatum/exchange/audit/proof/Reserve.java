package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.proof.SigningRequest.Holder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.List;

/**
 * The balance of an asset at one of the exchange's addresses.
 *
 * @param amount in listed units, like the liabilities, and rounded down to the exchange's decimals. A token
 *     balance can overflow a {@code long}.
 * @param height the block height of the balance.
 * @param addresses 1, or the number of addresses whose sum this is. The holder's address is then empty.
 * @param decoinKey the key path on DeCoin; null on other networks.
 */
record Reserve(Holder holder, String asset, BigDecimal amount, long height, long addresses, KeyPath decoinKey) {
    /** Only this many of a network's largest addresses sign, since each needs a signature per statement. */
    static final int MAX_SIGNED = 200;

    /** This bounds the size of a public response. All smaller addresses are stated as one sum. */
    static final int MAX_LISTED = 5_000;

    /** Lists the rows of a query for {@code address, units, height, key}, largest first, and sums those at the end. */
    private static final String LISTED = """
            SELECT CASE count(*) WHEN 1 THEN min(address) ELSE '' END, sum(units), min(height), count(*), min(key)
            FROM (SELECT *, row_number() OVER (ORDER BY units DESC, address) AS rank FROM (%%s) held) ranked
            GROUP BY least(rank, %d) ORDER BY min(rank)""".formatted(MAX_LISTED + 1);

    /** Settlement records a block in parts, so the transfers of one above {@code node_height} are taken back. */
    private static final String WALLETS = """
            WITH later AS MATERIALIZED (SELECT sender_wallet, recipient_wallet, amount, network_fee
              FROM settlement_transfers WHERE state = 'confirmed' AND chain = (SELECT chain FROM settlement_control)
                AND block_height > (SELECT node_height FROM settlement_control))
            SELECT address, confirmed - coalesce(moved, 0) AS units, node_height AS height, key_path AS key
            FROM settlement_wallets CROSS JOIN settlement_control LEFT JOIN (
              SELECT wallet_id, sum(amount)::bigint AS moved FROM (
                SELECT recipient_wallet AS wallet_id, amount FROM later
                UNION ALL SELECT sender_wallet, -amount - network_fee FROM later) sides
              GROUP BY wallet_id) changes USING (wallet_id)
            WHERE confirmed > coalesce(moved, 0)""";

    /** Deposits that are not credited are in no liability, so they do not count. */
    private static final String COINS = """
            SELECT address, units - coalesce(uncredited, 0) AS units, next_height - 1 AS height, account_id AS key
            FROM (SELECT network, address, account_id, sum(units) AS units FROM network_coins
                WHERE network = ? AND spent_height IS NULL GROUP BY 1, 2, 3) coins
              JOIN network_scans USING (network)
              LEFT JOIN (SELECT network, address, sum(units) AS uncredited FROM network_deposits n
                WHERE state <> 'credited' AND state IN ('seen', 'small', 'due', 'unclaimed')
                  AND NOT EXISTS (SELECT FROM deposits l WHERE l.deposit_id = n.deposit_id OFFSET 0)
                GROUP BY 1, 2) pending USING (network, address)
            WHERE units > coalesce(uncredited, 0)""";

    static List<Reserve> onDecoin(final Database database) throws SQLException {
        return database.transact(connection -> Sql.list(
                connection,
                LISTED.formatted(WALLETS),
                row -> new Reserve(
                        new Holder("decoin", row.getString(1), false, 0),
                        "DEC",
                        Decimal8.toBigDecimal(row.getLong(2)),
                        row.getLong(3),
                        row.getLong(4),
                        KeyPath.parse(row.getString(5)))));
    }

    /** Reads the reserves on Bitcoin. Deposit addresses are included, because Bitcoin deposits are not swept. */
    static List<Reserve> onBitcoin(final NetworkSettings network, final Database database) throws SQLException {
        return database.transact(connection -> Sql.list(
                connection,
                LISTED.formatted(COINS),
                row -> new Reserve(
                        new Holder(network.name(), row.getString(1), row.getInt(5) > 0, Math.max(0, row.getInt(5))),
                        network.coin().asset(),
                        listed(network.coin(), BigInteger.valueOf(row.getLong(2))),
                        row.getLong(3),
                        row.getLong(4),
                        null),
                network.name()));
    }

    static BigDecimal listed(final NetworkAsset asset, final BigInteger units) {
        return asset.whole(units).setScale(Decimal8.DECIMALS, RoundingMode.DOWN);
    }
}
