package io.unidatum.exchange.devnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;

/**
 * A parsed transfer.
 *
 * @param id the SHA-256 of the signed bytes, in hex. It is not unique, because a minting transfer can be posted again.
 * @param sender an address, or one of {@link Minting#MINTERS}.
 * @param recipient the recipient as posted; the node does not validate it.
 * @param amount the amount in base units.
 * @param fee the fee to burn, in base units; 0 if the posted fee is not an integer.
 * @param poisoned true if the posted fee is not a non-negative integer. The node accepts such a transfer, but cannot
 *     build a block that contains it.
 * @param timestamp the time in seconds since the epoch.
 */
record Transaction(
        ObjectNode body,
        String id,
        String sender,
        String recipient,
        long amount,
        long fee,
        boolean poisoned,
        long nonce,
        long timestamp) {
    static final String STANDARD = "standard";

    /** Creates a transaction from a body whose field types have been validated. */
    static Transaction of(final ObjectNode body) {
        final JsonNode fee = body.get("metadata").path("fee");
        final boolean isInteger = fee.isIntegralNumber() && fee.canConvertToLong() && fee.longValue() >= 0;
        return new Transaction(
                body,
                Secp256k1.sha256Hex(signedBytes(body)),
                body.get("sender").textValue(),
                body.get("recipient").textValue(),
                body.get("amount").longValue(),
                isInteger ? fee.longValue() : 0,
                !isInteger && !fee.isMissingNode(),
                body.get("nonce").longValue(),
                body.get("timestamp").longValue());
    }

    /** {@return true if the transaction mints coins and therefore needs no signature} */
    boolean isMinted() {
        return Minting.MINTERS.contains(sender);
    }

    JsonNode metadata() {
        return body.get("metadata");
    }

    byte[] signedBytes() {
        return signedBytes(body);
    }

    static byte[] signedBytes(final ObjectNode body) {
        final ObjectNode signed = JsonNodeFactory.instance.objectNode();
        for (final String key : new String[] {"amount", "metadata", "nonce", "recipient", "sender", "timestamp"}) {
            signed.set(key, body.get(key));
        }
        signed.set("type", body.get("transaction_type"));
        return CanonicalJson.of(signed).getBytes(StandardCharsets.US_ASCII);
    }
}
