package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** Derives the secrets of API keys from the gateways' master secret, so that they need not be stored. Thread safe. */
public final class ApiSecrets {

    private final byte[] masterSecret;
    private final byte[] oldMasterSecret;

    /** Creates an instance from the master secret that all gateways share. The array is empty if none is configured. */
    public ApiSecrets(final byte[] masterSecret) {
        this(masterSecret, new byte[0]);
    }

    /**
     * Creates an instance that supports rotation of the master secret.
     *
     * @param masterSecret shared by all gateways; empty if there is none.
     * @param oldMasterSecret the previous secret while it is still accepted; otherwise empty.
     */
    public ApiSecrets(final byte[] masterSecret, final byte[] oldMasterSecret) {
        this.masterSecret = masterSecret.clone();
        this.oldMasterSecret = oldMasterSecret.clone();
    }

    /** Whether there is a master secret; without one, no signature can be checked. */
    public boolean isConfigured() {
        return masterSecret.length > 0;
    }

    /**
     * The secret of an API key: HMAC-SHA256(master secret, {@code "api-key:" + id + ":" + generation}).
     *
     * @return 32 bytes, which the key's owner receives as 64 hex digits.
     */
    public byte[] secretOf(final long apiKeyId, final int generation) {
        return secretOf(masterSecret, apiKeyId, generation);
    }

    /** Returns a key's valid secrets: the current one and, during a master secret rotation, the previous one. */
    public List<byte[]> secretsOf(final long apiKeyId, final int generation) {
        final byte[] secret = secretOf(apiKeyId, generation);
        return oldMasterSecret.length == 0
                ? List.of(secret)
                : List.of(secret, secretOf(oldMasterSecret, apiKeyId, generation));
    }

    private static byte[] secretOf(final byte[] masterSecret, final long apiKeyId, final int generation) {
        final String name = "api-key:" + Long.toUnsignedString(apiKeyId) + ":" + Integer.toUnsignedString(generation);
        return Hmac.of(masterSecret, name.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns a secret's hex text as ASCII bytes, which some clients use as the HMAC key. */
    public static byte[] asText(final byte[] secret) {
        return HexFormat.of().formatHex(secret).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public String toString() {
        return "ApiSecrets{" + (isConfigured() ? "configured" : "none") + "}";
    }

    /** Parses a signature of 64 hex digits, or returns null if it is malformed. */
    public static byte[] parseSignature(final String text) {
        if (text.length() != 64) {
            return null;
        }
        try {
            return HexFormat.of().parseHex(text);
        } catch (final IllegalArgumentException ex) {
            return null;
        }
    }
}
