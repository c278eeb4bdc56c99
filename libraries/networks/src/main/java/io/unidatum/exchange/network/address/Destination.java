package io.unidatum.exchange.network.address;

import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.bitcoin.BitcoinAddress;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.ethereum.EthereumAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The destination of a withdrawal. The cluster is unaware of networks and stores an address as an alphanumeric string.
 * An Ethereum address is valid on every EVM network, so the chosen chain id is appended to it: {@code 0x...on42161}.
 *
 * @param chain a {@link NetworkSettings#id}; null for the asset's first network on which the address is valid.
 */
public record Destination(String address, String chain) {
    private static final String ETHEREUM = "eip155:";
    private static final Pattern WITH_CHAIN = Pattern.compile("(0[xX][0-9a-fA-F]{40})on([1-9]\\d{0,18})");

    /** The zero address, the precompiled contracts up to 0x1ff, and DeCoin's zero address. */
    private static final Pattern OWNERLESS = Pattern.compile("0x0{37}[01][0-9a-fA-F]{2}|DEC(MS)?0{40}");

    /** Parses an address in the journal's format. */
    public static Destination parse(final String stored) {
        final Matcher parts = WITH_CHAIN.matcher(stored);
        return parts.matches()
                ? new Destination(parts.group(1), ETHEREUM + parts.group(2))
                : new Destination(stored, null);
    }

    /**
     * Converts an address to the canonical form in which it is stored and compared.
     *
     * @param chain a {@link NetworkSettings#id}.
     * @return empty if the address is invalid on that chain.
     */
    public static Optional<String> canonical(final String chain, final String address) {
        return chain.startsWith(ETHEREUM)
                ? EthereumAddress.canonical(address)
                : BitcoinAddress.canonical(address, BitcoinChain.of(chain.substring(chain.indexOf(':') + 1)));
    }

    /**
     * Explains why money sent to a valid address would be lost; empty if no reason is known.
     *
     * @param contracts of the tokens that are listed on its network.
     */
    public static Optional<String> hazard(final String address, final List<String> contracts) {
        if (OWNERLESS.matcher(address).matches()) {
            return Optional.of("nobody owns this address: the money would be lost");
        }
        return contracts.stream().anyMatch(address::equalsIgnoreCase)
                ? Optional.of("the address is a token's contract: the money would be lost")
                : Optional.empty();
    }

    /** Returns the address in the journal's format. */
    public String stored() {
        return chain != null && chain.startsWith(ETHEREUM)
                ? address + "on" + chain.substring(ETHEREUM.length())
                : address;
    }

    /** Returns the canonical address on a network; empty if it is invalid there or another chain was chosen. */
    public Optional<String> on(final NetworkSettings network) {
        return chain == null || chain.equals(network.id()) ? canonical(network.id(), address) : Optional.empty();
    }

    /**
     * Selects the network that pays an asset to this destination. If none matches, the asset's first paying network is
     * selected, and refunds the withdrawal.
     *
     * @return null if no network pays the asset.
     */
    public NetworkSettings among(final List<NetworkSettings> networks, final String asset) {
        final List<NetworkSettings> paying = networks.stream()
                .filter(network -> network.payoutKey() != null && network.asset(asset) != null)
                .toList();
        return paying.stream()
                .filter(network -> on(network).isPresent())
                .findFirst()
                .orElse(paying.isEmpty() ? null : paying.get(0));
    }
}
