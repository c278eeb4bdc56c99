package io.unidatum.exchange.decoin.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A transfer with all the fields that the node reports, which do not include the nonce.
 *
 * @param id the id in hex.
 * @param amount the amount in base units.
 * @param metadata string and long values; empty if the transfer has values of another type, which the exchange never
 *     signs.
 * @param height its block height; -1 while it is pending.
 */
record ChainTransfer(
        String id,
        String sender,
        String recipient,
        long amount,
        SortedMap<String, Object> metadata,
        JsonNode timestamp,
        long height) {
    private static final String FEE = "fee";

    /** The purpose of a transfer made by the exchange. */
    enum Kind {
        /** A transfer between custody and clearing wallets. */
        SETTLEMENT("batch"),
        /** A transfer from a deposit address to its custody wallet. */
        SWEEP("sweep"),
        /** The payment of a withdrawal. */
        PAYOUT("withdrawal"),
        /** A self-transfer that makes the node produce a block. */
        BLOCK("block");

        /** The metadata key that identifies this kind. */
        private final String mark;

        Kind(final String mark) {
            this.mark = mark;
        }

        String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static ChainTransfer of(final JsonNode node, final long height) {
        return new ChainTransfer(
                node.path("transaction_id").asText(),
                node.path("sender").asText(),
                node.path("recipient").asText(),
                node.path("amount").longValue(),
                metadata(node.path("metadata")),
                node.path("timestamp"),
                height);
    }

    boolean isConfirmed() {
        return height >= 0;
    }

    /** Returns the fee burned in addition to the amount, in base units. */
    long fee() {
        return metadata.get(FEE) instanceof Long fee ? fee : 0;
    }

    /** Returns the kind; null if the metadata matches no transfer that the exchange makes. */
    Kind kind() {
        for (final Kind kind : Kind.values()) {
            if (metadata.get(kind.mark) instanceof Long && metadata.get(FEE) instanceof Long) {
                return kind;
            }
        }
        return null;
    }

    /** Returns the id of the batch, account or withdrawal named in the metadata. */
    long subject() {
        return (Long) metadata.get(kind().mark);
    }

    private static SortedMap<String, Object> metadata(final JsonNode node) {
        final SortedMap<String, Object> metadata = new TreeMap<>();
        for (final Map.Entry<String, JsonNode> field : node.properties()) {
            if (field.getValue().isTextual()) {
                metadata.put(field.getKey(), field.getValue().asText());
            } else if (field.getValue().isIntegralNumber()) {
                metadata.put(field.getKey(), field.getValue().longValue());
            } else {
                return Collections.emptySortedMap();
            }
        }
        return metadata;
    }
}
