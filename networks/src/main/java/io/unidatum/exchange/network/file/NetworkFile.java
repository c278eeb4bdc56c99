package io.unidatum.exchange.network.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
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
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the exchange's networks, and opens them. */
public final class NetworkFile {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .build();

    private static final int SEED_BYTES = 32;

    private NetworkFile() {}

    /**
     * Reads a file.
     *
     * @param file with an array of networks in JSON; see {@link NetworkSettings}.
     * @throws IllegalArgumentException saying what is wrong and where.
     */
    public static List<NetworkSettings> load(final Path file) {
        try {
            return parse(Files.readString(file));
        } catch (final IOException | IllegalArgumentException ex) {
            throw new IllegalArgumentException(file + ": " + reason(ex), ex);
        }
    }

    /**
     * Reads a file's text.
     *
     * @throws IllegalArgumentException saying what is wrong and where.
     */
    public static List<NetworkSettings> parse(final String text) {
        try {
            final List<NetworkSettings> networks =
                    MAPPER.readValue(text.replace("\uFEFF", ""), new TypeReference<List<NetworkSettings>>() {});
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
        } catch (final JsonProcessingException ex) {
            throw new IllegalArgumentException(reason(ex), ex);
        }
    }

    /** The usual settings for the chain that a node is on, to try the node with; nobody has their key. */
    public static NetworkSettings usual(final URI url) throws NodeException {
        final JsonRpc node = new JsonRpc(url);
        final ObjectNode network = MAPPER.createObjectNode();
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

    /** A network as each of its nodes has it, the first one first. */
    public static List<Network> open(final NetworkSettings network) {
        return network.nodes().stream().map(node -> open(network, node)).toList();
    }

    /** A network as a node has it. */
    public static Network open(final NetworkSettings network, final URI node) {
        final Addresses own = new Addresses(network);
        return network.isBitcoin() ? new Bitcoin(network, node) : new Ethereum(network, node, own.wallets());
    }

    /** Never the text itself, in which a node's password can be. */
    private static String reason(final Exception failure) {
        if (failure instanceof UnrecognizedPropertyException unknown) {
            return "line " + unknown.getLocation().getLineNr() + ": there is no setting " + unknown.getPropertyName()
                    + "; there are " + unknown.getKnownPropertyIds();
        }
        if (failure instanceof JsonMappingException mapping && mapping.getCause() instanceof IllegalArgumentException) {
            return mapping.getCause().getMessage();
        }
        if (failure instanceof JsonProcessingException json && json.getLocation() != null) {
            return "line " + json.getLocation().getLineNr() + ": " + json.getOriginalMessage();
        }
        return failure instanceof IOException
                ? "cannot be read (" + failure.getClass().getSimpleName() + ")"
                : failure.getMessage();
    }
}
