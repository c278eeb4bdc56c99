package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The records of one asset at one deposit address as of a block, in the asset's smallest units.
 *
 * @param unswept deposits that have not been moved to a wallet, credited or not.
 * @param uncredited deposits that are in no customer's balance.
 * @param lastBalance the balance that a node last reported; null if it was never queried.
 * @param hasChanged whether the last balance may be out of date.
 */
record AddressRecord(
        int account, BigInteger unswept, BigInteger uncredited, BigInteger lastBalance, boolean hasChanged) {

    private static final int PAGE = 1_000;

    /** A deposit of any asset marks the address as changed, since a token sweep leaves unused gas funding there. */
    private static final String USED = """
            WITH here AS NOT MATERIALIZED (SELECT ?::text AS network, ?::text AS asset, ?::bigint AS height),
              arrived AS (SELECT n.*, n.asset = here.asset AND n.block_height <= height AND %s AS counts,
                  coalesce(swept_height > height, true) AS is_unswept, units - missing_units AS backed,
                  NOT EXISTS (SELECT FROM deposits l WHERE l.deposit_id = n.deposit_id OFFSET 0) AS is_uncredited
                FROM network_deposits n JOIN here USING (network) WHERE account_id = ANY (?)),
              used AS (SELECT account_id, sum(backed) FILTER (WHERE counts AND is_unswept) AS unswept,
                  sum(backed) FILTER (WHERE counts AND is_uncredited) AS uncredited,
                  max(greatest(block_height, swept_height)) AS changed_at,
                  bool_or(is_unswept AND state <> 'gone') AS is_open
                FROM arrived GROUP BY account_id),
              known AS (SELECT r.* FROM reconciliation_addresses r JOIN here USING (network, asset)
                WHERE account_id = ANY (?))
            SELECT account_id, coalesce(unswept, 0), coalesce(uncredited, 0), known.units,
              known.units IS NULL OR is_open OR changed_at > known.block_height OR known.block_height > height
            FROM used FULL JOIN known USING (account_id) CROSS JOIN here""".formatted(NetworkBooks.ON_CHAIN);

    private static final String REMEMBER = """
            INSERT INTO reconciliation_addresses VALUES (?, ?, ?, ?, ?)
            ON CONFLICT (network, asset, account_id)
            DO UPDATE SET units = excluded.units, block_height = excluded.block_height""";

    /**
     * Reads the records of the given accounts' deposit addresses, keyed by account. Addresses that never had a deposit
     * or a balance are omitted.
     */
    static Map<Integer, AddressRecord> used(
            final Connection connection,
            final String network,
            final String asset,
            final long height,
            final Set<Integer> accounts)
            throws SQLException {
        final Map<Integer, AddressRecord> records = new TreeMap<>();
        final long[] ids = accounts.stream().mapToLong(Integer::longValue).toArray();
        for (int from = 0; from < ids.length; from += PAGE) {
            final long[] page = Arrays.copyOfRange(ids, from, Math.min(from + PAGE, ids.length));
            Sql.each(
                    connection, USED, row -> records.put(row.getInt(1), read(row)), network, asset, height, page, page);
        }
        return records;
    }

    static AddressRecord unused(final int account) {
        return new AddressRecord(account, BigInteger.ZERO, BigInteger.ZERO, null, true);
    }

    /** Stores the balances that a node has reported, except those of addresses that were never used. */
    static void remember(final Connection connection, final NetworkBooks books, final Map<Integer, BigInteger> balances)
            throws SQLException {
        final List<Integer> accounts = balances.keySet().stream()
                .filter(account -> books.addresses().containsKey(account)
                        || balances.get(account).signum() > 0)
                .toList();
        Sql.batch(connection, REMEMBER, accounts, account -> new Object[] {
            books.network().name(),
            books.asset().asset(),
            account,
            new BigDecimal(balances.get(account)),
            books.height()
        });
    }

    /**
     * Stores balances with {@code Long.MAX_VALUE} as their block height, which makes the next survey query their
     * addresses again.
     */
    static void markChanged(
            final Connection connection,
            final String network,
            final String asset,
            final Map<Integer, BigInteger> balances)
            throws SQLException {
        Sql.batch(connection, REMEMBER, balances.entrySet(), balance ->
                new Object[] {network, asset, balance.getKey(), new BigDecimal(balance.getValue()), Long.MAX_VALUE});
    }

    /** Returns how much of the uncredited deposits a balance fails to cover. Credited ones are covered first. */
    BigInteger uncovered(final BigInteger balance) {
        return unswept.subtract(balance).max(BigInteger.ZERO).min(uncredited);
    }

    private static AddressRecord read(final ResultSet row) throws SQLException {
        final BigDecimal lastBalance = row.getBigDecimal(4);
        return new AddressRecord(
                row.getInt(1),
                row.getBigDecimal(2).toBigInteger(),
                row.getBigDecimal(3).toBigInteger(),
                lastBalance == null ? null : lastBalance.toBigInteger(),
                row.getBoolean(5));
    }
}
