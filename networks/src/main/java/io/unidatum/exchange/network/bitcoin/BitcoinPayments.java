package io.unidatum.exchange.network.bitcoin;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NodeException;
import java.math.RoundingMode;
import java.net.URI;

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

    /** Constructs it; nothing is asked yet. */
    public BitcoinPayments(final URI url) {
        node = new JsonRpc(url);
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

    /** What a coin is worth by the newest block, in the smallest units; 0 if it is spent, or never was there. */
    public long worth(final String coin) throws NodeException {
        final String[] parts = coin.split(":");
        return node.call("gettxout", parts[0], Integer.parseInt(parts[1]), false)
                .path("value")
                .decimalValue()
                .movePointRight(DECIMALS)
                .longValue();
    }
}
