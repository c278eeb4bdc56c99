package io.unidatum.exchange.devnet;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Iterator;

/**
 * Parses the body of {@code POST /transaction}. A malformed body gives 422, and a failed stateless check, such as the
 * signature, gives 400. {@link Chain} performs the stateful checks. Stateless and thread safe.
 */
final class TransactionParser {
    static final int MAX_METADATA_LENGTH = 1_024;

    private static final ObjectMapper MAPPER =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final int PUBLIC_KEY_DIGITS = 128;

    private TransactionParser() {}

    static Transaction parse(final byte[] json, final boolean mints) throws RefusedException {
        final JsonNode root;
        try {
            root = MAPPER.readTree(json);
        } catch (final IOException ex) {
            throw RefusedException.malformed("body", "JSON decode error");
        }
        if (!(root instanceof ObjectNode body)) {
            throw RefusedException.malformed("body", "Input should be a valid object");
        }
        requireFinite(body);
        final Transaction transaction = read(body);
        if (transaction.isMinted() ? !mints : !isSigned(transaction)) {
            throw RefusedException.invalid();
        }
        return transaction;
    }

    /**
     * Validates a body and fills in defaults, without checking the signature.
     *
     * @throws RefusedException if the body is invalid.
     */
    static Transaction read(final ObjectNode body) throws RefusedException {
        text(body, "sender");
        text(body, "recipient");
        if (integer(body, "amount") <= 0) {
            throw RefusedException.malformed("amount", "Input should be greater than 0");
        }
        if (isAbsent(body, "transaction_type")) {
            body.put("transaction_type", Transaction.STANDARD);
        } else if (!Transaction.STANDARD.equals(text(body, "transaction_type"))) {
            throw RefusedException.refused("the development node supports only standard transactions");
        }
        if (isAbsent(body, "metadata")) {
            body.putObject("metadata");
        } else if (!body.get("metadata").isObject()) {
            throw RefusedException.malformed("metadata", "Input should be a valid dictionary");
        }
        if (isAbsent(body, "nonce")) {
            body.put("nonce", 0L);
        }
        integer(body, "nonce");
        if (isAbsent(body, "timestamp")) {
            throw RefusedException.refused("A signed transaction must include its timestamp");
        }
        body.put("timestamp", seconds(body.get("timestamp")));
        if (CanonicalJson.of(body.get("metadata")).length() > MAX_METADATA_LENGTH) {
            throw RefusedException.invalid();
        }
        return Transaction.of(body);
    }

    private static boolean isSigned(final Transaction transaction) {
        final byte[] publicKey = hex(transaction.body().path("public_key"));
        return publicKey.length * 2 == PUBLIC_KEY_DIGITS
                && Secp256k1.address(publicKey).equals(transaction.sender())
                && Secp256k1.verify(
                        publicKey,
                        transaction.signedBytes(),
                        hex(transaction.body().path("signature")));
    }

    private static byte[] hex(final JsonNode text) {
        try {
            return HexFormat.of().parseHex(text.asText());
        } catch (final IllegalArgumentException ex) {
            return new byte[0];
        }
    }

    private static boolean isAbsent(final ObjectNode body, final String field) {
        return body.path(field).isMissingNode() || body.path(field).isNull();
    }

    private static String text(final ObjectNode body, final String field) throws RefusedException {
        final JsonNode value = body.path(field);
        if (!value.isTextual()) {
            throw RefusedException.malformed(
                    field, value.isMissingNode() ? "Field required" : "Input should be a valid string");
        }
        return value.textValue();
    }

    /**
     * Reads an integer field. A value such as 5.0 is replaced by 5 in the body, which invalidates a signature over the
     * original text.
     */
    private static long integer(final ObjectNode body, final String field) throws RefusedException {
        final JsonNode value = body.path(field);
        final boolean isWhole = value.isNumber() && value.canConvertToLong() && value.canConvertToExactIntegral();
        if (!isWhole) {
            throw RefusedException.malformed(
                    field, value.isMissingNode() ? "Field required" : "Input should be a valid integer");
        }
        body.put(field, value.longValue());
        return value.longValue();
    }

    private static long seconds(final JsonNode timestamp) throws RefusedException {
        if (!timestamp.isNumber() || !timestamp.canConvertToLong()) {
            throw RefusedException.malformed("timestamp", "Input should be a valid number");
        }
        return timestamp.longValue();
    }

    /** A number such as 1e999 is infinite as a double and would have no canonical text. */
    private static void requireFinite(final JsonNode node) throws RefusedException {
        if (node.isFloatingPointNumber() && !Double.isFinite(node.doubleValue())) {
            throw RefusedException.malformed("body", "number out of range");
        }
        final Iterator<JsonNode> children = node.elements();
        while (children.hasNext()) {
            requireFinite(children.next());
        }
    }
}
