package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The records of an asset on a network as of the last block that was read, in the asset's smallest units there.
 *
 * @param hash of that block; null if reading has only just begun.
 * @param atAddresses the net amount that transactions have left at deposit addresses.
 * @param ledger customers' deposits less their payouts.
 * @param inFlight payments that are in a block, while their amounts are still in customers' balances.
 * @param uncredited deposits that are in a block, but in no customer's balance.
 * @param lost credited deposits that a reorg removed.
 * @param addresses the deposit addresses that have been used, by account.
 * @param coins the unspent outputs, on Bitcoin.
 */
record NetworkBooks(
        NetworkSettings network,
        NetworkAsset asset,
        long height,
        String hash,
        BigInteger atAddresses,
        BigInteger reserve,
        BigInteger costs,
        BigInteger ledger,
        BigInteger inFlight,
        BigInteger uncredited,
        BigInteger lost,
        Map<Integer, AddressRecord> addresses,
        List<Output> coins) {
    /** Selects the deposits that are in a block of the current chain. */
    static final String ON_CHAIN = "state NOT IN ('waiting', 'gone', 'lost', 'written_off')";

    /** An outflow counts only if the ledger has a withdrawal or a correction that accounts for it. */
    private static final String SUMS = """
            WITH here AS (SELECT ?::text AS network, ?::text AS asset, ?::bigint AS height),
              flows AS (SELECT f.* FROM network_flows f JOIN here USING (network, asset) WHERE block_height <= height),
              sent AS (SELECT transaction_id AS id FROM flows WHERE paid > 0),
              theirs AS (SELECT w.* FROM withdrawals w JOIN assets a USING (asset_id) JOIN here ON a.name = here.asset)
            SELECT f.*, d.*,
              (SELECT coalesce(sum(amount), 0) FROM theirs WHERE state = 2
                AND encode(transaction_id, 'hex') IN (SELECT right(id, 64) FROM sent))
              + (SELECT coalesce(sum(amount), 0) FROM network_forgotten JOIN here USING (network, asset)
                WHERE is_taken_off AND transaction_id IN (SELECT id FROM sent)),
              (SELECT coalesce(sum(amount), 0) FROM theirs w JOIN network_payouts p USING (withdrawal_id)
                WHERE state = 1 AND EXISTS (SELECT FROM unnest(p.transaction_ids) id JOIN sent USING (id)))
            FROM (SELECT coalesce(sum(at_addresses), 0), coalesce(sum(reserve), 0), coalesce(sum(cost), 0)
                FROM flows) f,
              (SELECT coalesce(sum(units - missing_units), 0), coalesce(sum(units - missing_units)
                  FILTER (WHERE NOT EXISTS (SELECT FROM deposits l WHERE l.deposit_id = n.deposit_id)), 0),
                  coalesce(sum(missing_units), 0)
                FROM network_deposits n JOIN here USING (network, asset)
                WHERE block_height <= height AND %s) d""".formatted(ON_CHAIN);

    private static final String LOST = """
            SELECT coalesce(sum(units), 0) FROM network_deposits
            WHERE network = ? AND asset = ? AND state = 'lost'""";
    private static final String HASH = "SELECT hash FROM network_blocks WHERE network = ? AND height = ?";
    private static final String COINS = """
            SELECT coin_id, address, account_id, units FROM network_coins
            WHERE network = ? AND block_height <= ? AND spent_height IS NULL""";

    /** An unspent output. Its account is zero or less if it belongs to a wallet or the cold address. */
    record Output(String id, String address, int account, long units) {}

    /** Reads everything from the caller's snapshot, so that sweeps and credits during the run change nothing. */
    static NetworkBooks read(
            final Connection connection, final NetworkSettings network, final NetworkAsset asset, final long height)
            throws SQLException {
        final String name = network.name();
        final String hash = Sql.find(connection, HASH, row -> row.getString(1), name, height);
        final BigInteger lost = Sql.find(connection, LOST, row -> units(row, 1), name, asset.asset());
        final Map<Integer, AddressRecord> addresses = AddressRecord.used(connection, name, asset.asset(), height);
        final List<Output> coins = Sql.list(
                connection,
                COINS,
                row -> new Output(row.getString(1), row.getString(2), row.getInt(3), row.getLong(4)),
                name,
                height);
        final Sql.Row<NetworkBooks> sums = row -> {
            final BigInteger completed = asset.units(row.getBigDecimal(7).movePointLeft(Decimal8.DECIMALS));
            final BigInteger inFlight = asset.units(row.getBigDecimal(8).movePointLeft(Decimal8.DECIMALS));
            final BigInteger ledger = units(row, 4).subtract(completed).subtract(inFlight);
            return new NetworkBooks(
                    network,
                    asset,
                    height,
                    hash,
                    units(row, 1).subtract(units(row, 6)),
                    units(row, 2),
                    units(row, 3),
                    ledger,
                    inFlight,
                    units(row, 5),
                    lost,
                    addresses,
                    coins);
        };
        return Sql.find(connection, SUMS, sums, name, asset.asset(), height);
    }

    AddressRecord address(final int account) {
        return addresses.getOrDefault(account, AddressRecord.unused(account));
    }

    /** Converts to the ledger's units of 10<sup>-8</sup>, without rounding. */
    BigDecimal scaled(final BigInteger units) {
        return new BigDecimal(units, asset.decimals() - Decimal8.DECIMALS);
    }

    BigInteger minimumDeposit() {
        return asset.units(asset.minimum());
    }

    private static BigInteger units(final ResultSet row, final int column) throws SQLException {
        return row.getBigDecimal(column).toBigInteger();
    }
}
