package io.unidatum.exchange.devnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;

/**
 * A parsed transfer.
 *
 * @param id hex SHA-256 of the signed bytes: not unique, since minted transfers can be posted again.
 * @param sender address, or one of {@link Minting#MINTERS}.
 * @param recipient whatever was posted: the node does not validate it.
 * @param amount base units.
 * @param fee base units, burned; 0 if it is not an integer.
 * @param poisoned the fee is not a non-negative integer: accepted, but no block with it can be built.
 * @param timestamp seconds since 1970.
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
