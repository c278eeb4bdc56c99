package io.unidatum.exchange.gateway.auth;

import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * Secrets of API keys, derived from the gateways' master secret so that none is stored, and the signatures they make.
 * Thread safe.
 */
public final class ApiSecrets {

    private final byte[] masterSecret;
    private final byte[] oldMasterSecret;

    /** The master secret is shared by all gateways; empty if there is none. */
    public ApiSecrets(final byte[] masterSecret) {
        this(masterSecret, new byte[0]);
    }

    /**
     * Constructs while the master secret is being replaced.
     *
     * @param masterSecret shared by all gateways; empty if there is none.
     * @param oldMasterSecret the one before, as long as signatures by it are still good; else empty.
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
     * @return 32 bytes; their owner was given them as 64 hex digits.
     */
    public byte[] secretOf(final long apiKeyId, final int generation) {
        return secretOf(masterSecret, apiKeyId, generation);
    }

    /**
     * The secrets that a key's owner may sign by: today's; while the master secret is replaced, also the one before.
     */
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

    /** A secret as the text that its owner was given, which some programs sign with. */
    public static byte[] asText(final byte[] secret) {
        return HexFormat.of().formatHex(secret).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public String toString() {
        return "ApiSecrets{" + (isConfigured() ? "configured" : "none") + "}";
    }

    /** Reads a signature of 64 hex digits; null if it is something else. */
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
