package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.RpcCall;
import java.math.BigInteger;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads balances from one node, in batches. Only archive nodes have balances for old blocks. Thread safe. */
public final class EthereumBalances {
    private static final String BALANCE_OF = "0x70a08231" + "0".repeat(24);
    private static final int PREFIX = 2;

    private final JsonRpc node;

    public EthereumBalances(final URI url) {
        node = new JsonRpc(url);
    }

    /** The balance of an address after a block, in the asset's smallest units. */
    public BigInteger at(final String address, final NetworkAsset asset, final long height) throws NodeException {
        return at(List.of(address), asset, height).get(address);
    }

    /** The balances of addresses after a block, in the asset's smallest units. */
    public Map<String, BigInteger> at(final List<String> addresses, final NetworkAsset asset, final long height)
            throws NodeException {
        final List<JsonNode> results = node.callAll(
                addresses.stream().map(address -> call(address, asset, height)).toList());
        final Map<String, BigInteger> balances = new LinkedHashMap<>();
        for (int i = 0; i < addresses.size(); i++) {
            balances.put(addresses.get(i), Quantity.read(results.get(i)));
        }
        return balances;
    }

    private static RpcCall call(final String address, final NetworkAsset asset, final long height) {
        if (asset.contract() == null) {
            return RpcCall.of("eth_getBalance", address, Quantity.of(height));
        }
        final String data = BALANCE_OF + address.substring(PREFIX).toLowerCase(Locale.ROOT);
        return RpcCall.of("eth_call", Map.of("to", asset.contract(), "data", data), Quantity.of(height));
    }
}
