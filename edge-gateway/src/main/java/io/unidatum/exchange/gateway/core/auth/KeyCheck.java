package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.client.view.ApiKeyView;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Checks the validity and IP allowlist of API keys for all protocols. Each protocol supplies its own signature scheme.
 * Thread safe.
 */
public final class KeyCheck {
    public static final long FIRM_SESSIONS_FACTOR = 3;

    private final ApiSecrets secrets;
    private final ApiKeyDirectory keys;
    private final LongSupplier clockMs;

    /** Creates a key checker. {@code clockMs} returns milliseconds since the epoch. */
    public KeyCheck(final ApiSecrets secrets, final ApiKeyDirectory keys, final LongSupplier clockMs) {
        this.secrets = secrets;
        this.keys = keys;
        this.clockMs = clockMs;
    }

    /** An authenticated caller and the 32-byte secret that matched its signature. */
    public record Signer(Caller caller, byte[] secret) {}

    /**
     * Verifies a signature. The HMAC is computed for unknown keys too, so that timing does not reveal which keys exist.
     *
     * @param apiKeyId the key id as an unsigned decimal.
     * @param address the client's IP address; null if it is not known.
     * @param isSignedBy tests the signature against a candidate secret.
     * @return null if the signature is wrong, or the key is invalid or not allowed from this address.
     */
    public Signer signer(
            final String apiKeyId, final String address, final byte[] signature, final Predicate<byte[]> isSignedBy) {
        final long id = number(apiKeyId);
        final ApiKeyView key = find(id);
        final byte[] secret = secretOf(id, key == null ? 0 : key.generation(), isSignedBy);
        return key != null && secret != null && isAllowedFrom(key, address)
                ? new Signer(Caller.ofKey(key, signature), secret)
                : null;
    }

    /** Whether a key is currently valid and allowed from an address. No signature is checked. */
    public boolean isValid(final String apiKeyId, final String address) {
        final ApiKeyView key = find(number(apiKeyId));
        return key != null && isAllowedFrom(key, address);
    }

    /** Parses a key id. Invalid input yields 0, which matches no key. */
    private static long number(final String apiKeyId) {
        try {
            return Long.parseUnsignedLong(apiKeyId);
        } catch (final NumberFormatException ex) {
            return 0;
        }
    }

    /** Returns the key if it is currently valid, otherwise null. The IP allowlist is not checked. */
    ApiKeyView find(final long apiKeyId) {
        final ApiKeyView key = keys.find(apiKeyId);
        return secrets.isConfigured() && key != null && key.isValidAt(clockMs.getAsLong()) ? key : null;
    }

    boolean isAllowedFrom(final ApiKeyView key, final String address) {
        return keys.isAllowedFrom(key, address);
    }

    boolean isSigned(final ApiKeyView key, final Predicate<byte[]> isSignedBy) {
        return secretOf(key.apiKeyId(), key.generation(), isSignedBy) != null;
    }

    /** Returns the key's secret that matches the signature, or null if none does. */
    private byte[] secretOf(final long apiKeyId, final int generation, final Predicate<byte[]> isSignedBy) {
        if (!secrets.isConfigured()) {
            return null;
        }
        for (final byte[] secret : secrets.secretsOf(apiKeyId, generation)) {
            if (isSignedBy.test(secret)) {
                return secret;
            }
        }
        return null;
    }

    /** Returns a key's current 32-byte secret. */
    byte[] secretOf(final long apiKeyId, final int generation) {
        return secrets.secretOf(apiKeyId, generation);
    }

    /** Whether the account's firm may open another session. A firm's limit is three times that of one account. */
    public boolean hasRoomInFirm(final long account, final LongStream sessionAccounts, final int perAccount) {
        final long firm = keys.firmOf(account);
        return sessionAccounts.filter(other -> keys.firmOf(other) == firm).count() < FIRM_SESSIONS_FACTOR * perAccount;
    }

    /** Returns the master account of a sub-account, and any other account itself. */
    public long firmOf(final long account) {
        return keys.firmOf(account);
    }

    /** Whether the keys are up to date with the journal. If not, a key may be missing or stale. */
    public boolean isComplete() {
        return keys.isComplete();
    }

    /**
     * Returns false if the caller's key has expired or been revoked, rotated or otherwise changed since authentication.
     */
    public boolean isUnchanged(final Caller caller) {
        return keys.isUnchanged(caller);
    }
}
