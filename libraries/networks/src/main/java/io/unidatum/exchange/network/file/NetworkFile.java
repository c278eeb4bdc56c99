package io.unidatum.exchange.network.file;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.bitcoin.Bitcoin;
import io.unidatum.exchange.network.bitcoin.BitcoinChain;
import io.unidatum.exchange.network.ethereum.Ethereum;
import io.unidatum.exchange.network.keys.MasterSeed;
import io.unidatum.exchange.network.keys.NetworkKeys;
import io.unidatum.exchange.runtime.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Loads {@code NETWORKS_FILE} and creates clients for its networks. */
public final class NetworkFile {
    private static final int SEED_BYTES = 32;

    private NetworkFile() {}

    /**
     * Loads and validates a networks file.
     *
     * @param file a JSON array of {@link NetworkSettings}.
     * @throws IllegalArgumentException with the error and its location.
     */
    public static List<NetworkSettings> load(final Path file) {
        try {
            return parse(TextFile.read(file));
        } catch (final IOException ex) {
            throw new IllegalArgumentException(
                    file + ": cannot be read (" + ex.getClass().getSimpleName() + ")", ex);
        } catch (final IllegalArgumentException ex) {
            throw new IllegalArgumentException(file + ": " + ex.getMessage(), ex);
        }
    }

    /**
     * Parses and validates the content of a networks file.
     *
     * @throws IllegalArgumentException with the error and its location.
     */
    public static List<NetworkSettings> parse(final String text) {
        final List<NetworkSettings> networks = NetworkJson.read(text);
        final Set<String> names = new HashSet<>();
        for (final NetworkSettings network : networks) {
            if (!names.add(network.name())) {
                throw new IllegalArgumentException("there are two networks with the name " + network.name());
            }
            if (!names.add(network.id())) {
                throw new IllegalArgumentException(
                        network.name() + " is the same chain as another network: list all of its assets in one");
            }
            open(network);
        }
        return networks;
    }

    /** Returns default settings for testing a node on its chain. The deposit key comes from a discarded random seed. */
    public static NetworkSettings usual(final URI url) throws NodeException {
        final JsonRpc node = new JsonRpc(url);
        final ObjectNode network = JsonNodeFactory.instance.objectNode();
        try {
            network.put("name", "ethereum")
                    .put("chain_id", Long.decode(node.call("eth_chainId").asText()));
        } catch (final NodeException | NumberFormatException notEthereum) {
            final String first = node.call("getblockhash", 0).asText();
            final BitcoinChain chain = Stream.of(BitcoinChain.values())
                    .filter(each -> each.firstHash().equals(first))
                    .findFirst()
                    .orElseThrow(() -> new NodeException("the node at " + node.place() + " is on no known chain"));
            network.put("name", NetworkSettings.BITCOIN)
                    .put("type", NetworkSettings.BITCOIN)
                    .put("chain", chain.name());
        }
        final byte[] seed = new byte[SEED_BYTES];
        new SecureRandom().nextBytes(seed);
        network.put(
                "deposit_key",
                NetworkKeys.ofEthereum(MasterSeed.of(seed))
                        .deposits()
                        .publicKey()
                        .toString());
        network.putArray("nodes").add(url.toString());
        network.putArray("assets")
                .addObject()
                .put("asset", "COIN")
                .put("asset_id", 0)
                .put("minimum", 1);
        return parse("[" + network + "]").get(0);
    }

    /** Creates a client for each of the network's nodes, in the configured order. */
    public static List<Network> open(final NetworkSettings network) {
        return network.nodes().stream().map(node -> open(network, node)).toList();
    }

    /** Creates a client for one node. */
    public static Network open(final NetworkSettings network, final URI node) {
        final Addresses own = new Addresses(network);
        return network.isBitcoin() ? new Bitcoin(network, node) : new Ethereum(network, node, own.wallets());
    }
}
