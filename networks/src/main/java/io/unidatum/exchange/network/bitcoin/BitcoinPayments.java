package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import java.math.RoundingMode;
import java.util.HexFormat;
import java.util.Optional;

/** What is asked of a node to pay on Bitcoin. Blocks for a bounded time. Thread safe. */
public final class BitcoinPayments {
    /** In how many blocks a payment should be. */
    private static final int BLOCKS = 3;

    /** For nodes that cannot estimate; a payment that is stuck offers more by itself. */
    private static final long USUAL_RATE = 5;

    /** From bitcoins for 1,000 bytes to the smallest units for one. */
    private static final int RATE_DIGITS = 5;

    private static final int DECIMALS = 8;

    private final JsonRpc node;
    private final BitcoinChain chain;

    /** Constructs it for a network's first node; nothing is asked yet. */
    public BitcoinPayments(final NetworkSettings network) {
        node = new JsonRpc(network.nodes().get(0));
        chain = BitcoinChain.of(network.chain());
    }

    /** What a payment should offer now, in the smallest units for each byte. */
    public long feeRate() {
        try {
            final JsonNode estimate = node.call("estimatesmartfee", BLOCKS);
            return estimate.has("feerate")
                    ? estimate.path("feerate")
                            .decimalValue()
                            .movePointRight(RATE_DIGITS)
                            .setScale(0, RoundingMode.CEILING)
                            .longValueExact()
                    : USUAL_RATE;
        } catch (final NodeException ex) {
            return USUAL_RATE;
        }
    }

    /** What a coin is worth by the newest block, in the smallest units; 0 if the address does not have it. */
    public long worth(final String coin, final String address) throws NodeException {
        final String[] parts = coin.split(":");
        final JsonNode output = node.call("gettxout", parts[0], Integer.parseInt(parts[1]), false);
        final String script = output.at("/scriptPubKey/hex").asText();
        return BitcoinAddress.script(address, chain)
                        .map(HexFormat.of()::formatHex)
                        .equals(Optional.of(script))
                ? output.path("value").decimalValue().movePointRight(DECIMALS).longValue()
                : 0;
    }
}
