package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Reads fee rates and coins from Bitcoin nodes. Blocks for a bounded time. Thread safe. */
public final class BitcoinPayments {
    /** The confirmation target for fee estimates, in blocks. */
    private static final int BLOCKS = 3;

    /** The decimal shift from BTC/kvB to sat/vB. */
    private static final int RATE_DIGITS = 5;

    private static final int DECIMALS = 8;

    private final List<JsonRpc> nodes;
    private final BitcoinChain chain;

    /** Creates a client without contacting the nodes. */
    public BitcoinPayments(final NetworkSettings network) {
        this(network, network.nodes());
    }

    /** Creates a client for the given nodes. Coins are looked up on the first. */
    public BitcoinPayments(final NetworkSettings network, final List<URI> urls) {
        nodes = urls.stream().map(JsonRpc::new).toList();
        chain = BitcoinChain.of(network.chain());
    }

    /** Returns the median of the nodes' fee estimates, and the highest of their minimum mempool fee rates. */
    public FeeRates feeRates() throws NodeException {
        final List<FeeRates> all = AsyncRequest.each(nodes, BitcoinPayments::feeRates);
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
        // Fall back to estimatefee, because btcd does not support estimatesmartfee.
        final JsonNode estimate = smart.isMissingNode() ? optional(node, "estimatefee", BLOCKS) : smart.path("feerate");
        return new FeeRates(
                rate(estimate), rate(optional(node, "getmempoolinfo").path("mempoolminfee")));
    }

    /** Returns the highest price that any node demands for replacing a version of a payment. */
    public ReplacementCost replacementCost(final List<String> ids) throws NodeException {
        return Collections.max(
                AsyncRequest.each(nodes, node -> replacementCost(node, ids)),
                Comparator.comparingLong(ReplacementCost::displacedFees));
    }

    private static ReplacementCost replacementCost(final JsonRpc node, final List<String> ids) throws NodeException {
        for (int i = ids.size() - 1; i >= 0; i--) {
            final JsonNode entry;
            try {
                entry = node.call("getmempoolentry", ids.get(i));
            } catch (final NodeException ex) {
                if (ex.isDefinite()) {
                    continue;
                }
                // The method may be missing or forbidden. The payment's price then rises in the usual steps.
                return ReplacementCost.NONE;
            }
            final BigDecimal fees = entry.at("/fees/descendant").decimalValue();
            return new ReplacementCost(
                    fees.max(BigDecimal.ZERO)
                            .min(BigDecimal.TEN)
                            .movePointRight(DECIMALS)
                            .longValue(),
                    Math.max(1, rate(optional(node, "getmempoolinfo").path("incrementalrelayfee"))));
        }
        return ReplacementCost.NONE;
    }

    /** Returns a coin's value in satoshis at the tip; 0 if it is not an unspent output of the address. */
    public long worth(final String coin, final String address) throws NodeException {
        return worth(coin, address, false);
    }

    /** As {@link #worth}, but also 0 if a transaction in the mempool spends the coin. */
    public long spendable(final String coin, final String address) throws NodeException {
        return worth(coin, address, true);
    }

    private long worth(final String coin, final String address, final boolean withMempool) throws NodeException {
        final String[] parts = coin.split(":");
        final JsonNode output = nodes.get(0).call("gettxout", parts[0], Integer.parseInt(parts[1]), withMempool);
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
            if (ex.isTransient()) {
                throw ex;
            }
            return MissingNode.getInstance();
        }
    }

    /**
     * Converts a fee rate from BTC/kvB to sat/vB. Returns 0 if the rate is missing or not positive. The result is
     * capped so that an extreme estimate cannot overflow a fee calculation.
     */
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
