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
 * Where a withdrawal goes. The cluster knows no networks and keeps an address as letters and digits. An address of
 * Ethereum is also one of every network like it, so the customer's choice follows it there: {@code 0x...on42161}.
 *
 * @param chain as {@link NetworkSettings#id} has it; null for the asset's first network that has such addresses.
 */
public record Destination(String address, String chain) {
    private static final String ETHEREUM = "eip155:";
    private static final Pattern WITH_CHAIN = Pattern.compile("(0[xX][0-9a-fA-F]{40})on([1-9]\\d{0,18})");

    /** The zero address, the precompiled contracts up to 0x1ff, and DeCoin's zero address. */
    private static final Pattern OWNERLESS = Pattern.compile("0x0{37}[01][0-9a-fA-F]{2}|DEC(MS)?0{40}");

    /** Reads an address as the journal has it. */
    public static Destination parse(final String stored) {
        final Matcher parts = WITH_CHAIN.matcher(stored);
        return parts.matches()
                ? new Destination(parts.group(1), ETHEREUM + parts.group(2))
                : new Destination(stored, null);
    }

    /**
     * Brings an address into the one form in which it is stored and compared.
     *
     * @param chain as {@link NetworkSettings#id} has it.
     * @return empty if it is mistyped, or of another network.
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

    /** The address for the journal. */
    public String stored() {
        return chain != null && chain.startsWith(ETHEREUM)
                ? address + "on" + chain.substring(ETHEREUM.length())
                : address;
    }

    /** The address on a network; empty if it is none there, or is meant for another one. */
    public Optional<String> on(final NetworkSettings network) {
        return chain == null || chain.equals(network.id()) ? canonical(network.id(), address) : Optional.empty();
    }

    /**
     * The network that pays an asset to here. If none can, it is the asset's first one, which gives the money back.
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
