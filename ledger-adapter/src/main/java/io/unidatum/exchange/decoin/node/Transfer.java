package io.unidatum.exchange.decoin.node;

import io.unidatum.exchange.network.keys.Secp256k1;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The signed fields of a transfer. Immutable.
 *
 * @param sender the sender's address, or {@link #SYSTEM}.
 * @param recipient the recipient's address. It must be valid, because the node does not check it.
 * @param amount a positive amount in base units.
 * @param metadata ASCII strings or longs. The entry {@code fee} is a non-negative {@code Long} in base units.
 * @param nonce a number greater than all of the sender's earlier nonces.
 * @param timestamp the signing time, in epoch seconds.
 */
public record Transfer(
        String sender, String recipient, long amount, SortedMap<String, Object> metadata, long nonce, long timestamp) {
    /** Sender of unsigned transfers that fund wallets on a development node. */
    public static final String SYSTEM = "system";

    /** The maximum length of the metadata, in characters of canonical JSON. */
    public static final int MAX_METADATA_LENGTH = 1_024;

    private static final char FIRST_PRINTABLE = 0x20;
    private static final char LAST_PRINTABLE = 0x7e;

    /**
     * Constructs a transfer.
     *
     * @throws IllegalArgumentException if a node would reject the transfer, or stop producing blocks because of it.
     */
    public Transfer {
        if (!SYSTEM.equals(sender) && !DecoinAddress.isValid(sender)) {
            throw new IllegalArgumentException("not an address: sender " + sender);
        }
        if (!DecoinAddress.isValid(recipient)) {
            throw new IllegalArgumentException("not an address: recipient " + recipient);
        }
        metadata = Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
        if (!(metadata.get("fee") instanceof Long fee) || fee < 0) {
            throw new IllegalArgumentException("the fee must be an integer of 0 or more");
        }
        if (amount <= 0 || nonce < 0 || timestamp < 0) {
            throw new IllegalArgumentException("amount " + amount + ", nonce " + nonce + ", timestamp " + timestamp);
        }
        if (canonical(metadata).length() > MAX_METADATA_LENGTH) {
            throw new IllegalArgumentException("metadata is longer than " + MAX_METADATA_LENGTH + " characters");
        }
    }

    /** Returns the bytes to sign, which are canonical JSON in ASCII, as a new array. */
    public byte[] signedBytes() {
        return ("{\"amount\": " + amount + ", \"metadata\": " + canonical(metadata) + ", \"nonce\": " + nonce
                        + ", \"recipient\": \"" + recipient + "\", \"sender\": \"" + sender + "\", \"timestamp\": "
                        + timestamp + ", \"type\": \"standard\"}")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** The id on chain, as 64 hex digits; it is known before the transfer is posted. */
    public String id() {
        return HexFormat.of().formatHex(Secp256k1.sha256(signedBytes()));
    }

    /**
     * Returns the JSON body for {@code POST /transaction}.
     *
     * @param publicKey the sender's 64-byte public key.
     * @param signature the 64-byte signature of the transfer.
     */
    public String signedBody(final byte[] publicKey, final byte[] signature) {
        final HexFormat hex = HexFormat.of();
        return members() + ", \"public_key\": \"" + hex.formatHex(publicKey) + "\", \"signature\": \""
                + hex.formatHex(signature) + "\"}";
    }

    /** The JSON body for {@code POST /transaction} of a transfer by {@link #SYSTEM}. */
    public String unsignedBody() {
        return members() + "}";
    }

    private String members() {
        return "{\"sender\": \"" + sender + "\", \"recipient\": \"" + recipient + "\", \"amount\": " + amount
                + ", \"transaction_type\": \"standard\", \"metadata\": " + canonical(metadata) + ", \"nonce\": " + nonce
                + ", \"timestamp\": " + timestamp;
    }

    private static String canonical(final SortedMap<String, Object> metadata) {
        final StringBuilder text = new StringBuilder("{");
        for (final Map.Entry<String, Object> entry : metadata.entrySet()) {
            text.append(text.length() == 1 ? "" : ", ");
            appendString(text, entry.getKey());
            text.append(": ");
            if (entry.getValue() instanceof Long number) {
                text.append(number.longValue());
            } else if (entry.getValue() instanceof String string) {
                appendString(text, string);
            } else {
                throw new IllegalArgumentException("metadata " + entry.getKey() + " is neither a string nor a long");
            }
        }
        return text.append('}').toString();
    }

    private static void appendString(final StringBuilder text, final String value) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            final char c = value.charAt(i);
            if (c < FIRST_PRINTABLE || c > LAST_PRINTABLE) {
                throw new IllegalArgumentException("metadata must be printable ASCII");
            }
            if (c == '"' || c == '\\') {
                text.append('\\');
            }
            text.append(c);
        }
        text.append('"');
    }
}
