package io.unidatum.exchange.settlement.reconciliation;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** What a network's node says that the exchange has of an asset after a block, in its smallest units. */
record NetworkHoldings(NetworkSettings network, NetworkAsset asset, long height, Database database) {
    private static final int MAX_NOTES = 100;
    private static final String COINS = """
            SELECT coin_id, address FROM network_coins WHERE network = ? AND (account_id > 0) = ?
              AND block_height <= ? AND spent_height IS NULL""";
    private static final String UNSWEPT = """
            SELECT a.account_id, (SELECT coalesce(sum(units), 0) FROM network_deposits d
              WHERE d.account_id = a.account_id AND network = ? AND asset = ?
                AND swept_height IS NULL AND state <> 'gone')
            FROM accounts a WHERE account_id BETWEEN ? AND 2147483647""";

    /** In the wallets that pay, and at the cold address. */
    BigInteger ofWallets() throws SQLException, NodeException {
        if (network.isBitcoin()) {
            return coins(false);
        }
        final EthereumPayments node = new EthereumPayments(network.nodes().get(0));
        BigInteger sum = BigInteger.ZERO;
        for (final String address : new Addresses(network).all()) {
            sum = sum.add(node.balance(address, asset, height));
        }
        return sum;
    }

    /** At all deposit addresses; those that have more than was seen to arrive are noted. */
    BigInteger atAddresses(final List<String> notes) throws SQLException, NodeException {
        if (network.isBitcoin()) {
            return coins(true);
        }
        final EthereumPayments node = new EthereumPayments(network.nodes().get(0));
        final Addresses own = new Addresses(network);
        BigInteger sum = BigInteger.ZERO;
        for (final Map.Entry<Integer, BigDecimal> account : database.transact(connection -> Sql.list(
                connection,
                UNSWEPT,
                row -> Map.entry(row.getInt(1), row.getBigDecimal(2)),
                network.name(),
                asset.asset(),
                ReservedAccounts.FIRST_CUSTOMER))) {
            final String address = own.deposit(account.getKey());
            final BigInteger balance = node.balance(address, asset, height);
            final BigInteger more = balance.subtract(account.getValue().toBigInteger());
            if (more.compareTo(asset.units(asset.minimum())) >= 0 && notes.size() < MAX_NOTES) {
                notes.add("account " + account.getKey() + " has " + asset.text(more) + " " + asset.asset() + " more at "
                        + address + " on " + network.name() + " than was seen to arrive: look whether it is a deposit");
            }
            sum = sum.add(balance);
        }
        return sum;
    }

    /** The records say which coins there are, the node what they are worth. It knows only its newest block. */
    private BigInteger coins(final boolean ofAccounts) throws SQLException, NodeException {
        final BitcoinPayments node = new BitcoinPayments(network);
        long sum = 0;
        for (final Map.Entry<String, String> coin : database.transact(connection -> Sql.list(
                connection,
                COINS,
                row -> Map.entry(row.getString(1), row.getString(2)),
                network.name(),
                ofAccounts,
                height))) {
            sum += node.worth(coin.getKey(), coin.getValue());
        }
        if (NetworkFile.open(network).get(0).head().height() != height) {
            throw new NodeException("the newest block of " + network.name() + " has not been read yet");
        }
        return BigInteger.valueOf(sum);
    }
}
