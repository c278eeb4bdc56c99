package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.ethereum.EthereumBalances;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigInteger;
import java.net.URI;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds issued or used deposit addresses whose on-chain balance differs from the stored balance that quick runs rely
 * on. Each page is queried at the last scanned block, so a long pass needs no archive node. The results are only hints:
 * the next {@link AssetSurvey} queries these addresses again. The cursor is the last account checked.
 */
final class AddressScan implements Scan {
    private static final int PAGE = 200;
    private static final String ADDRESSES = """
            SELECT k.account_id,
              (SELECT address FROM network_addresses WHERE network = ? AND account_id = k.account_id), max(k.units)
            FROM ((SELECT account_id, 0 AS units FROM network_addresses
                WHERE ? AND network = ? AND is_issued AND account_id > ? ORDER BY account_id LIMIT ?)
              UNION ALL (SELECT account_id, units FROM reconciliation_addresses
                WHERE network = ? AND asset = ? AND account_id > ? ORDER BY account_id LIMIT ?)) k
            WHERE k.account_id <= 2147483647 GROUP BY k.account_id ORDER BY k.account_id LIMIT ?""";

    private final RunScope scope;
    private final NetworkSettings network;
    private final NetworkAsset asset;
    private final Consumer<Set<Integer>> onChanged;

    /**
     * A deposit address and its stored balance. {@code text} is the address itself, or null if the database lacks it.
     */
    private record Address(int account, String text, BigInteger units) {}

    /** Creates a scan that passes the accounts of each page's changed addresses to a listener. */
    AddressScan(
            final RunScope scope,
            final NetworkSettings network,
            final NetworkAsset asset,
            final Consumer<Set<Integer>> onChanged) {
        this.scope = scope;
        this.network = network;
        this.asset = asset;
        this.onChanged = onChanged;
    }

    @Override
    public String name() {
        return asset.asset() + " addresses on " + network.name();
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException {
        NodeException failure = null;
        for (final URI node : network.nodes()) {
            try {
                return step(progress, node);
            } catch (final NodeException ex) {
                failure = ex;
            }
        }
        throw new IllegalStateException(network.name() + " was not compared: " + failure.getMessage(), failure);
    }

    /** Checks the next page with one node. Outside a full run, addresses that were never used are skipped. */
    boolean step(final ScanProgress progress, final URI node) throws SQLException, NodeException {
        final String name = network.name();
        final int limit = Math.min(PAGE, scope.size().keys());
        final long height = scope.read(connection -> NetworkBooks.scannedHeight(connection, name));
        final List<Address> page = scope.read(connection -> Sql.list(
                connection,
                ADDRESSES,
                row -> new Address(
                        row.getInt(1), row.getString(2), row.getBigDecimal(3).toBigInteger()),
                name,
                scope.isFull(),
                name,
                progress.cursor,
                limit,
                name,
                asset.asset(),
                progress.cursor,
                limit,
                limit));
        if (height < 0 || page.isEmpty()) {
            return true;
        }
        final Map<Integer, BigInteger> changed =
                network.isBitcoin() ? coinBalances(page, node, height) : accountBalances(page, node, height);
        page.forEach(address -> changed.remove(address.account(), address.units()));
        if (!changed.isEmpty()) {
            scope.write(connection -> AddressRecord.markChanged(connection, name, asset.asset(), changed));
            onChanged.accept(changed.keySet());
        }
        progress.cursor = page.get(page.size() - 1).account();
        return page.size() < limit;
    }

    private Map<Integer, BigInteger> accountBalances(final List<Address> page, final URI node, final long height)
            throws NodeException {
        final Addresses own = new Addresses(network);
        final Map<String, Integer> owners = new LinkedHashMap<>();
        for (final Address address : page) {
            owners.put(address.text() == null ? own.deposit(address.account()) : address.text(), address.account());
        }
        final Map<Integer, BigInteger> balances = new HashMap<>();
        new EthereumBalances(node)
                .at(List.copyOf(owners.keySet()), asset, height)
                .forEach((address, units) -> balances.put(owners.get(address), units));
        return balances;
    }

    private Map<Integer, BigInteger> coinBalances(final List<Address> page, final URI node, final long height)
            throws SQLException, NodeException {
        final Map<Integer, BigInteger> balances = new HashMap<>();
        page.forEach(address -> balances.put(address.account(), BigInteger.ZERO));
        final List<NetworkBooks.Output> coins =
                scope.read(connection -> NetworkBooks.coins(connection, network.name(), height, balances.keySet()));
        final BitcoinPayments outputs = new BitcoinPayments(network, List.of(node));
        for (final NetworkBooks.Output coin : coins) {
            balances.merge(
                    coin.account(), BigInteger.valueOf(outputs.worth(coin.id(), coin.address())), BigInteger::add);
        }
        return balances;
    }
}
