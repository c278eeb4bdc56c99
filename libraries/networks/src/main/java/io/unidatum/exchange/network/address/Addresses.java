package io.unidatum.exchange.network.address;

import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.bitcoin.BitcoinAddress;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.ethereum.EthereumAddress;
import io.unidatum.exchange.network.keys.Bip32PublicKey;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The exchange's own addresses on a network, from public keys and settings alone. Thread safe. */
public final class Addresses {
    private final NetworkSettings settings;
    private final Bip32PublicKey deposits;
    private final List<String> wallets;
    private final String cold;

    /**
     * Derives the hot wallets' addresses.
     *
     * @throws IllegalArgumentException if a key or the cold address is invalid.
     */
    public Addresses(final NetworkSettings settings) {
        this.settings = settings;
        // BIP 44's external chain, so the account id is the address index in any standard wallet software.
        deposits = settings.depositPublicKey().child(0);
        wallets = settings.payoutPublicKey().stream()
                .flatMap(key -> IntStream.range(0, settings.isBitcoin() ? 1 : settings.payoutWallets())
                        .mapToObj(wallet -> of(key.child(0).child(wallet))))
                .toList();
        cold = settings.coldAddress() == null
                ? null
                : Destination.canonical(settings.id(), settings.coldAddress().strip())
                        .orElseThrow(() -> new IllegalArgumentException(
                                settings.name() + ": cold_address is mistyped, or of another network"));
    }

    /** Derives an account's deposit address. */
    public String deposit(final int account) {
        return of(deposits.child(account));
    }

    /** Returns the hot wallets' addresses; empty if no payout key is set. */
    public List<String> wallets() {
        return wallets;
    }

    /** Returns the cold address, or null if none is set. */
    public String cold() {
        return cold;
    }

    /** Returns the addresses of the hot wallets and, if it is set, the cold address. */
    public List<String> all() {
        return Stream.concat(wallets.stream(), Stream.ofNullable(cold)).toList();
    }

    /** Returns a public key's address on this network. */
    public String of(final Bip32PublicKey key) {
        return settings.isBitcoin()
                ? BitcoinAddress.of(key.compressed(), BitcoinChain.of(settings.chain()))
                : EthereumAddress.of(key.coordinates());
    }
}
