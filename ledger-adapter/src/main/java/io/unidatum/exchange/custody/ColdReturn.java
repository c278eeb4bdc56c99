package io.unidatum.exchange.custody;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.bitcoin.BitcoinPayments;
import io.unidatum.exchange.network.bitcoin.BitcoinTransfer;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import io.unidatum.exchange.network.ethereum.EthereumTransfer;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Returns funds from the cold address to a hot wallet, with a transaction that is signed externally. Calls block. */
public final class ColdReturn {
    private static final String COINS = """
            SELECT coin_id, units FROM network_coins
            WHERE network = ? AND account_id = ? AND spent_height IS NULL AND NOT is_mined
            ORDER BY units DESC LIMIT 500""";

    /** Extra vB allowed per input, in case the cold address is multisig. */
    private static final int MULTISIG_EXTRA_VBYTES = 40;

    private static final long DUST = 1_000;

    /** Multiplies the fee cap, since external signing takes time. Ethereum does not charge the unused part. */
    private static final BigInteger FEE_CAP_MULTIPLIER = BigInteger.valueOf(3);

    private final NetworkSettings settings;
    private final Addresses own;

    /**
     * Derives the network's addresses.
     *
     * @throws IllegalArgumentException if the network has no cold address, or no wallets.
     */
    public ColdReturn(final NetworkSettings settings) {
        this.settings = settings;
        own = new Addresses(settings);
        if (own.cold() == null || own.wallets().isEmpty()) {
            throw new IllegalArgumentException(settings.name() + " needs cold_address and payout_key for this");
        }
    }

    /** Returns the address of the receiving hot wallet. */
    public String recipient() {
        return own.wallets().get(0);
    }

    /**
     * Builds a transaction for an external wallet to sign: a PSBT on Bitcoin, hex otherwise.
     *
     * @param database the source of the cold address's coins, on Bitcoin.
     * @throws IllegalArgumentException if the cold address has insufficient funds.
     */
    public String unsigned(final NetworkAsset asset, final BigInteger units, final DataSource database)
            throws NodeException, SQLException {
        if (settings.isBitcoin()) {
            return ofCoins(units.longValueExact(), database);
        }
        final long height = new Nodes(settings).head().height();
        final EthereumPayments node = new EthereumPayments(settings.nodes().get(0));
        final BigInteger balance = node.balance(own.cold(), asset, height);
        if (balance.compareTo(units) < 0) {
            throw new IllegalArgumentException(
                    "the cold address has only " + asset.text(balance) + " " + asset.asset());
        }
        final Price now = node.price(own.cold(), recipient(), asset, units);
        final Price price = new Price(now.gas(), now.maxFee().multiply(FEE_CAP_MULTIPLIER), now.priorityFee());
        return new EthereumTransfer(
                        settings.chainId(), node.nonce(own.cold(), height), price, recipient(), asset, units)
                .unsigned();
    }

    /** Broadcasts a signed transaction, given in hex. */
    public void send(final String signed) throws NodeException {
        final String digits = signed.replaceAll("\\s", "").replaceFirst("^0[xX]", "");
        if (!digits.matches("[0-9a-fA-F]+") || digits.startsWith("70736274")) {
            throw new IllegalArgumentException(
                    "this is not a transaction in hex: finalize a PSBT in the wallet program, and export it as one");
        }
        final String refusal = new Nodes(settings).post(settings.isBitcoin() ? digits : "0x" + digits);
        if (refusal != null) {
            throw new NodeException(refusal);
        }
    }

    private String ofCoins(final long units, final DataSource database) throws NodeException, SQLException {
        final BitcoinChain chain = BitcoinChain.of(settings.chain());
        final BitcoinPayments node = new BitcoinPayments(settings);
        final long rate = node.feeRates().offer();
        final List<BitcoinTransfer.Input> inputs = new ArrayList<>();
        long sum = 0;
        for (final String coin : new Database(database)
                .transact(connection ->
                        Sql.list(connection, COINS, row -> row.getString(1), settings.name(), CoinRecords.COLD))) {
            final long worth = node.worth(coin, own.cold());
            if (worth > 0) {
                inputs.add(new BitcoinTransfer.Input(coin, worth, null));
                sum += worth;
            }
            final int size = BitcoinTransfer.size(inputs.size(), List.of(recipient(), own.cold()), chain);
            final long rest = sum - units - rate * (size + MULTISIG_EXTRA_VBYTES * inputs.size());
            if (rest >= 0) {
                final List<BitcoinTransfer.Output> outputs = List.of(
                        new BitcoinTransfer.Output(recipient(), units), new BitcoinTransfer.Output(own.cold(), rest));
                return BitcoinTransfer.unsigned(inputs, own.cold(), outputs.subList(0, rest < DUST ? 1 : 2), chain);
            }
        }
        throw new IllegalArgumentException(
                "the cold address has only " + settings.coin().text(BigInteger.valueOf(sum)) + " for this and its fee");
    }
}
