package io.unidatum.exchange.custody.cold;

import io.unidatum.exchange.custody.payments.FreezeCheck;
import io.unidatum.exchange.custody.session.Nodes;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.Broadcast;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.KeyOrigin;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import io.unidatum.exchange.network.ethereum.EthereumTransfer;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Returns funds from the cold address to a hot wallet, with a transaction that is signed externally. Calls block. */
public final class ColdReturn {
    /** Multiplies the fee cap, since external signing takes time. Ethereum does not charge the unused part. */
    private static final BigInteger FEE_CAP_MULTIPLIER = BigInteger.valueOf(3);

    private final NetworkSettings settings;
    private final Addresses own;
    private final KeyOrigin key;
    private final Consumer<String> warnings;

    /**
     * Derives the network's addresses.
     *
     * @param key the cold address's key, on Bitcoin; null if it is not known.
     * @param warnings receives a message for each thing that a PSBT lacks.
     * @throws IllegalArgumentException if the network has no cold address, or no wallets.
     */
    public ColdReturn(final NetworkSettings settings, final KeyOrigin key, final Consumer<String> warnings) {
        this.settings = settings;
        this.key = key;
        this.warnings = warnings;
        own = new Addresses(settings);
        if (own.cold() == null || own.wallets().isEmpty()) {
            throw new IllegalArgumentException(settings.name() + " needs cold_address and payout_key for this");
        }
    }

    /**
     * Returns the address of the first hot wallet that can send the asset on.
     *
     * @throws IllegalArgumentException if none can.
     */
    public String recipient(final NetworkAsset asset) throws NodeException {
        if (asset.contract() == null) {
            return own.wallets().get(0);
        }
        final long height = new Nodes(settings).head().height();
        final EthereumPayments node = new EthereumPayments(settings.nodes().get(0));
        final FreezeCheck freezes = new FreezeCheck(settings, own);
        for (final String wallet : own.wallets()) {
            if (!freezes.isFrozen(wallet, asset, node.balance(wallet, asset, height), height)) {
                return wallet;
            }
        }
        throw new IllegalArgumentException(
                "no wallet can send " + asset.asset() + ": all are frozen, or the token is paused");
    }

    /**
     * Builds a transaction for an external wallet to sign: a PSBT on Bitcoin, hex otherwise.
     *
     * @param database the source of the cold address's coins, on Bitcoin.
     * @throws IllegalArgumentException if the cold address has insufficient funds or another key, or if no wallet can
     *     send the asset on.
     */
    public String unsigned(final NetworkAsset asset, final BigInteger units, final DataSource database)
            throws NodeException, SQLException {
        final String wallet = recipient(asset);
        if (settings.isBitcoin()) {
            return new ColdCoins(settings, new Database(database), warnings).psbt(wallet, units.longValueExact(), key);
        }
        final long height = new Nodes(settings).head().height();
        final EthereumPayments node = new EthereumPayments(settings.nodes().get(0));
        final BigInteger balance = node.balance(own.cold(), asset, height);
        if (balance.compareTo(units) < 0) {
            throw new IllegalArgumentException(
                    "the cold address has only " + asset.text(balance) + " " + asset.asset());
        }
        final Price now = node.price(own.cold(), wallet, asset, units);
        final Price price = new Price(now.gas(), now.maxFee().multiply(FEE_CAP_MULTIPLIER), now.priorityFee());
        return new EthereumTransfer(settings.chainId(), node.pendingNonce(own.cold()), price, wallet, asset, units)
                .unsigned();
    }

    /** Broadcasts a signed transaction, given in hex. */
    public void send(final String signed) throws NodeException {
        final String digits = signed.replaceAll("\\s", "").replaceFirst("^0[xX]", "");
        if (!digits.matches("[0-9a-fA-F]+") || digits.startsWith("70736274")) {
            throw new IllegalArgumentException(
                    "this is not a transaction in hex: finalize a PSBT in the wallet program, and export it as one");
        }
        final Broadcast result = new Nodes(settings).post(settings.isBitcoin() ? digits : "0x" + digits);
        if (!result.isTaken()) {
            throw new NodeException(result.reason());
        }
    }
}
