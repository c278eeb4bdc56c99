package io.unidatum.exchange.network.ethereum;

import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import java.math.BigInteger;
import java.net.URI;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** Simulates a token transfer with {@code eth_call}, for which the sender needs no ether. Thread safe. */
public final class TransferSimulation {
    /** Some tokens, such as USDT, return nothing. */
    private static final String NOTHING = "0x";

    private final JsonRpc node;

    public TransferSimulation(final URI url) {
        node = new JsonRpc(url);
    }

    /**
     * Simulates a transfer on the state of a recent block, and returns the reason for its failure; empty if it
     * succeeds.
     *
     * @throws NodeException if the node gives no definite answer, which says nothing about the token.
     */
    public Optional<String> blocker(
            final String sender,
            final String recipient,
            final NetworkAsset token,
            final BigInteger units,
            final long height)
            throws NodeException {
        final String data = "0x" + HexFormat.of().formatHex(EthereumTransfer.data(recipient, token, units));
        final Map<String, String> call = Map.of("from", sender, "to", token.contract(), "data", data);
        try {
            final String result =
                    node.call("eth_call", call, Quantity.of(height)).asText();
            return NOTHING.equals(result) || BigInteger.ONE.equals(Quantity.read(result))
                    ? Optional.empty()
                    : Optional.of("the token's transfer function returns false");
        } catch (final NodeException ex) {
            if (!ex.isDefinite()) {
                throw ex;
            }
            return Optional.of(ex.getMessage());
        }
    }
}
