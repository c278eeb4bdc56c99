package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Price;
import java.math.BigInteger;
import java.net.URI;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What is asked of a node to pay on Ethereum, or a network like it. Costs are asked for each time: forks change them.
 * Blocks for a bounded time. Thread safe.
 */
public final class EthereumPayments {
    private static final String BALANCE_OF = "0x70a08231";

    /** What nodes say of a call that would fail, whatever it pays. */
    private static final Pattern FAILS =
            Pattern.compile("revert|invalid ?\\w*opcode|out ?of ?gas|gas required exceeds", Pattern.CASE_INSENSITIVE);

    /** A contract may need more by the time that it runs. */
    private static final int GAS_PERCENT = 125;

    private static final int PERCENT = 100;
    private static final int HEX = 16;
    private static final int PREFIX = 2;

    private final JsonRpc node;

    /** Constructs it; nothing is asked yet. */
    public EthereumPayments(final URI url) {
        node = new JsonRpc(url);
    }

    /** What an address has after one of the newest blocks, in the asset's smallest units. */
    public BigInteger balance(final String address, final NetworkAsset asset, final long height) throws NodeException {
        if (asset.contract() == null) {
            return Quantity.read(node.call("eth_getBalance", address, Quantity.of(height)));
        }
        final String data = BALANCE_OF + "%064x".formatted(new BigInteger(address.substring(PREFIX), HEX));
        return Quantity.read(node.call("eth_call", Map.of("to", asset.contract(), "data", data), Quantity.of(height)));
    }

    /** The number of an address's next transaction, after one of the newest blocks. */
    public long nonce(final String address, final long height) throws NodeException {
        return Quantity.read(node.call("eth_getTransactionCount", address, Quantity.of(height)))
                .longValueExact();
    }

    /**
     * What a payment costs now.
     *
     * @throws NodeException with {@link NodeException#isRefusal} if it would fail.
     */
    public Price price(final String sender, final String recipient, final NetworkAsset asset, final BigInteger units)
            throws NodeException {
        final Map<String, Object> call = new HashMap<>();
        call.put("from", sender);
        call.put("to", asset.contract() == null ? recipient : asset.contract());
        call.put("value", "0x" + (asset.contract() == null ? units : BigInteger.ZERO).toString(HEX));
        call.put("data", "0x" + HexFormat.of().formatHex(EthereumTransfer.data(recipient, asset, units)));
        final long gas;
        try {
            gas = Quantity.read(node.call("eth_estimateGas", call)).longValueExact();
        } catch (final NodeException ex) {
            throw new NodeException(
                    ex.getMessage(), FAILS.matcher(ex.getMessage()).find());
        }
        return price(gas * GAS_PERCENT / PERCENT);
    }

    /** What an amount of gas costs now. */
    public Price price(final long gas) throws NodeException {
        final BigInteger priority = Quantity.read(node.call("eth_maxPriorityFeePerGas"));
        final JsonNode newest = node.call("eth_getBlockByNumber", "latest", false);
        // Enough for six full blocks in a row, each of which raises the base fee by an eighth.
        final BigInteger base = Quantity.read(newest.path("baseFeePerGas")).shiftLeft(1);
        return new Price(gas, base.add(priority), priority);
    }
}
