package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Overlapped;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Reads fee rates and coins from Bitcoin nodes. Blocks for a bounded time. Thread safe. */
public final class BitcoinPayments {
    /** In how many blocks a payment should be. */
    private static final int BLOCKS = 3;

    /** From bitcoins for 1,000 bytes to the smallest units for one. */
    private static final int RATE_DIGITS = 5;

    private static final int DECIMALS = 8;

    private final List<JsonRpc> nodes;
    private final BitcoinChain chain;

    /** Constructs it; nothing is asked yet. */
    public BitcoinPayments(final NetworkSettings network) {
        this(network, network.nodes());
    }

    /** Constructs it for some of a network's nodes. Coins are looked up at the first. */
    public BitcoinPayments(final NetworkSettings network, final List<URI> urls) {
        nodes = urls.stream().map(JsonRpc::new).toList();
        chain = BitcoinChain.of(network.chain());
    }

    /** The median of the nodes' estimates, and the highest of their pools' minimums. */
    public FeeRates feeRates() throws NodeException {
        final List<FeeRates> all = Overlapped.each(nodes, BitcoinPayments::feeRates);
        final long[] estimates = all.stream()
                .mapToLong(FeeRates::estimate)
                .filter(rate -> rate > 0)
                .sorted()
                .toArray();
        return new FeeRates(
                estimates.length == 0 ? 0 : estimates[(estimates.length - 1) / 2],
                all.stream().mapToLong(FeeRates::poolMinimum).max().orElseThrow());
    }

    private static FeeRates feeRates(final JsonRpc node) throws NodeException {
        final JsonNode smart = optional(node, "estimatesmartfee", BLOCKS);
        // btcd has only the older method.
        final JsonNode estimate = smart.isMissingNode() ? optional(node, "estimatefee", BLOCKS) : smart.path("feerate");
        return new FeeRates(
                rate(estimate), rate(optional(node, "getmempoolinfo").path("mempoolminfee")));
    }

    /** What a coin is worth by the newest block, in the smallest units; 0 if the address does not have it. */
    public long worth(final String coin, final String address) throws NodeException {
        final String[] parts = coin.split(":");
        final JsonNode output = nodes.get(0).call("gettxout", parts[0], Integer.parseInt(parts[1]), false);
        final String script = output.at("/scriptPubKey/hex").asText();
        return BitcoinAddress.script(address, chain)
                        .map(HexFormat.of()::formatHex)
                        .equals(Optional.of(script))
                ? output.path("value").decimalValue().movePointRight(DECIMALS).longValue()
                : 0;
    }

    /** Calls a method that not every node serves. */
    private static JsonNode optional(final JsonRpc node, final String method, final Object... parameters)
            throws NodeException {
        try {
            return node.call(method, parameters);
        } catch (final NodeException ex) {
            if (ex.rpcError().isEmpty()) {
                throw ex;
            }
            return MissingNode.getInstance();
        }
    }

    /** Converts BTC/kvB to sat/vB; 0 for none. The bounds keep a wild number from overflowing a fee. */
    private static long rate(final JsonNode perKilobyte) {
        if (perKilobyte.decimalValue().signum() <= 0) {
            return 0;
        }
        return perKilobyte
                .decimalValue()
                .min(BigDecimal.TEN)
                .movePointRight(RATE_DIGITS)
                .max(BigDecimal.ONE)
                .setScale(0, RoundingMode.CEILING)
                .longValueExact();
    }
}
