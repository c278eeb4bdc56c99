package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.Coin;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The coins of some addresses, from a node's set of unspent outputs. A pruned node has that set too.
 *
 * @param height the block after which the coins were unspent.
 */
public record UnspentScan(long height, List<Found> coins) {
    /** A node reads all unspent outputs of the chain, which takes minutes on the main network. */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private static final int DECIMALS = 8;

    /** A coin, and the height of the block that has created it. */
    public record Found(Coin coin, long height) {}

    /** Asks the nodes in turn until one has completed the scan. Blocks for a long but bounded time. */
    public static UnspentScan of(final NetworkSettings network, final List<String> addresses) throws NodeException {
        NodeException failure = null;
        for (final URI node : network.nodes()) {
            try {
                return of(new JsonRpc(node, TIMEOUT), BitcoinChain.of(network.chain()), addresses);
            } catch (final NodeException ex) {
                failure = failure == null || isNotServed(failure) ? ex : failure;
            }
        }
        throw failure;
    }

    /** Whether a failure shows that asking again soon would not help. */
    public static boolean isNotServed(final NodeException failure) {
        return !failure.isTransient() || failure.kind() == NodeException.Kind.DECLINED;
    }

    private static UnspentScan of(final JsonRpc node, final BitcoinChain chain, final List<String> addresses)
            throws NodeException {
        final Map<String, String> byScript = new LinkedHashMap<>();
        for (final String address : addresses) {
            byScript.put(
                    HexFormat.of()
                            .formatHex(BitcoinAddress.script(address, chain).orElseThrow()),
                    address);
        }
        final JsonNode result = node.call(
                "scantxoutset",
                "start",
                byScript.keySet().stream().map(script -> "raw(" + script + ")").toList());
        if (!result.path("success").asBoolean() || !result.path("height").isIntegralNumber()) {
            throw new NodeException("the node at " + node.place() + " has not completed scantxoutset");
        }
        final List<Found> coins = new ArrayList<>();
        for (final JsonNode output : result.path("unspents")) {
            final String address = byScript.get(output.path("scriptPubKey").asText());
            final String id =
                    output.path("txid").asText() + ":" + output.path("vout").asText();
            if (address == null || !id.matches("[0-9a-f]{64}:\\d{1,9}")) {
                throw new NodeException(
                        "the node at " + node.place() + " returned an invalid coin", NodeException.Kind.MALFORMED);
            }
            final long units = output.path("amount")
                    .decimalValue()
                    .movePointRight(DECIMALS)
                    .longValue();
            coins.add(new Found(
                    new Coin(id, address, units, output.path("coinbase").asBoolean()),
                    output.path("height").asLong()));
        }
        return new UnspentScan(result.path("height").asLong(), coins);
    }
}
