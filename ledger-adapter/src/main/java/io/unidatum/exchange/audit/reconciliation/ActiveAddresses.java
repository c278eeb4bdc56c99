package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;

/** Selects the deposit addresses that a survey looks at individually. For all others it uses the stored balances. */
final class ActiveAddresses {
    /** The block of the last survey that stored a balance; -1 if there was none. */
    private static final String LAST_SURVEY = """
            SELECT coalesce(max(block_height), -1) FROM reconciliation_addresses
            WHERE network = ? AND asset = ? AND block_height <= ?""";

    private static final String DEPOSITS = "SELECT DISTINCT account_id FROM network_deposits WHERE network = ? AND ";
    private static final String FUNDED = """
            SELECT account_id FROM reconciliation_addresses
            WHERE network = ? AND asset = ? AND (units >= ? OR block_height > ?)""";
    private static final String OTHER_COINS = """
            SELECT account_id FROM (SELECT account_id, sum(units) AS units FROM network_coins
                WHERE network = ? AND account_id > 0 AND block_height <= ? AND spent_height IS NULL GROUP BY 1) coins
              FULL JOIN (SELECT account_id, units FROM reconciliation_addresses WHERE network = ? AND asset = ?) known
              USING (account_id)
            WHERE coalesce(coins.units, 0) IS DISTINCT FROM known.units""";

    private ActiveAddresses() {}

    /** Returns the accounts that own the selected addresses. */
    static Set<Integer> of(
            final Connection connection, final NetworkSettings network, final NetworkAsset asset, final long height)
            throws SQLException {
        final String name = network.name();
        final Set<Integer> accounts = new TreeSet<>();
        final Sql.RowConsumer add = row -> accounts.add(row.getInt(1));
        if (network.isBitcoin()) {
            Sql.each(connection, OTHER_COINS, add, name, height, name, asset.asset());
            Sql.each(connection, DEPOSITS + "state <> 'credited' AND " + NetworkBooks.ON_CHAIN, add, name);
        } else {
            final long since = Sql.number(connection, LAST_SURVEY, name, asset.asset(), height);
            Sql.each(connection, DEPOSITS + "swept_height IS NULL AND state <> 'gone'", add, name);
            Sql.each(connection, DEPOSITS + "swept_height > ?", add, name, since);
            Sql.each(connection, DEPOSITS + "block_height > ?", add, name, since);
            Sql.each(
                    connection, FUNDED, add, name, asset.asset(), new BigDecimal(asset.units(asset.minimum())), height);
        }
        return accounts;
    }
}
