package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.ethereum.EthereumBalances;
import io.unidatum.exchange.network.proof.SigningRequest.Holder;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Reads the reserves on an EVM chain: the wallets, the cold address, and the credited deposits that are not swept. All
 * are as of the last block that was read, so that a sweep counts at only one of its ends.
 */
final class EvmReserves {
    private static final String HEIGHT = "SELECT next_height - 1 FROM network_scans WHERE network = ?";

    private final NetworkSettings network;
    private final EthereumBalances node;
    private final Database database;
    private final long height;

    /** A deposit address's reserve, and its rank among those of its asset. */
    private record Ranked(long rank, Reserve reserve) {}

    private EvmReserves(final NetworkSettings network, final EthereumBalances node, final Database database)
            throws SQLException {
        this.network = network;
        this.node = node;
        this.database = database;
        height = database.transact(connection -> Sql.number(connection, HEIGHT, network.name()));
    }

    /** Returns the wallets and the cold address, and then the deposit addresses, each asset's largest first. */
    static List<Reserve> read(final NetworkSettings network, final EthereumBalances node, final Database database)
            throws SQLException, NodeException {
        final EvmReserves reader = new EvmReserves(network, node, database);
        final List<Reserve> reserves = reader.inWallets();
        final List<Ranked> deposits = new ArrayList<>();
        for (final NetworkAsset asset : network.assets()) {
            deposits.addAll(reader.atDepositAddresses(asset));
        }
        deposits.stream().sorted(Comparator.comparingLong(Ranked::rank)).forEach(each -> reserves.add(each.reserve()));
        return reserves.stream().filter(each -> each.amount().signum() > 0).toList();
    }

    private List<Reserve> inWallets() throws NodeException {
        final List<String> addresses = new Addresses(network).all();
        final List<Reserve> reserves = new ArrayList<>();
        // The cold address may be one of the wallets.
        for (final String address : addresses.stream().distinct().toList()) {
            final Holder holder = new Holder(network.name(), address, false, addresses.indexOf(address));
            for (final NetworkAsset asset : network.assets()) {
                reserves.add(reserve(holder, asset, node.at(address, asset, height), 1));
            }
        }
        return reserves;
    }

    /**
     * To query every address for every statement would exhaust a provider's rate limit. So the node is asked only for
     * the largest addresses, and for those whose records may be out of date.
     */
    private List<Ranked> atDepositAddresses(final NetworkAsset asset) throws SQLException, NodeException {
        final int assets = network.assets().size();
        final List<UnsweptDeposits> all = database.transact(connection -> UnsweptDeposits.largest(
                connection, network.name(), asset.asset(), height, Reserve.MAX_LISTED / assets));
        final List<String> queried = all.stream()
                .filter(each -> each.addresses() == 1)
                .filter(each -> each.rank() <= Reserve.MAX_SIGNED / assets || each.isBeingSwept())
                .map(UnsweptDeposits::address)
                .toList();
        final Map<String, BigInteger> balances = node.at(queried, asset, height);

        final List<Ranked> reserves = new ArrayList<>();
        for (final UnsweptDeposits each : all) {
            final BigInteger balance = balances.get(each.address());
            final BigInteger units = balance == null ? each.credited() : balance.subtract(each.uncredited());
            final Holder holder = new Holder(network.name(), each.address(), true, each.account());
            reserves.add(new Ranked(each.rank(), reserve(holder, asset, units, each.addresses())));
        }
        return reserves;
    }

    private Reserve reserve(
            final Holder holder, final NetworkAsset asset, final BigInteger units, final long addresses) {
        return new Reserve(holder, asset.asset(), Reserve.listed(asset, units), height, addresses, null);
    }
}
