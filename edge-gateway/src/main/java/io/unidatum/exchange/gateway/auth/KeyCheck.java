package io.unidatum.exchange.gateway.auth;

import io.unidatum.exchange.client.view.ApiKeyView;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Decides for all protocols which API keys are good now and from where. How they sign is theirs. Thread safe. */
public final class KeyCheck {
    private static final int FIRM_SESSIONS_FACTOR = 3;

    private final ApiSecrets secrets;
    private final ApiKeyDirectory keys;
    private final LongSupplier clockMs;

    /** The clock gives milliseconds since the epoch. */
    public KeyCheck(final ApiSecrets secrets, final ApiKeyDirectory keys, final LongSupplier clockMs) {
        this.secrets = secrets;
        this.keys = keys;
        this.clockMs = clockMs;
    }

    /** Who signed, and the key's secret of 32 bytes that was used. */
    public record Signer(Caller caller, byte[] secret) {}

    /**
     * Finds who signed. For a key that does not exist it takes as long.
     *
     * @param apiKeyId as its owner wrote it: an unsigned number.
     * @param address of the client as text; null if it is not known.
     * @param isSignedBy whether the signature is one by a secret.
     * @return null if it is none of the key's owner, or the key is not good now and from there.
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

    /** Whether there is a key that is good now and from an address, whoever signs with it. */
    public boolean isGood(final String apiKeyId, final String address) {
        final ApiKeyView key = find(number(apiKeyId));
        return key != null && isAllowedFrom(key, address);
    }

    /** No key has the number 0, which stands for what is none. */
    private static long number(final String apiKeyId) {
        try {
            return Long.parseUnsignedLong(apiKeyId);
        } catch (final NumberFormatException ex) {
            return 0;
        }
    }

    /** Finds a key that may be good from some addresses only. */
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

    /** The secret by which a key's owner signed; null if it is none of the key's. */
    private byte[] secretOf(final long apiKeyId, final int generation, final Predicate<byte[]> isSignedBy) {
        return secrets.isConfigured()
                ? secrets.secretsOf(apiKeyId, generation).stream()
                        .filter(isSignedBy)
                        .findFirst()
                        .orElse(null)
                : null;
    }

    /** Today's secret of a key. */
    byte[] secretOf(final long apiKeyId, final int generation) {
        return secrets.secretOf(apiKeyId, generation);
    }

    /** Whether one more session fits an account's firm, which may have three times as many as one account. */
    public boolean hasRoomInFirm(final long account, final LongStream sessionAccounts, final int perAccount) {
        final long firm = keys.firmOf(account);
        return sessionAccounts.filter(other -> keys.firmOf(other) == firm).count() < FIRM_SESSIONS_FACTOR * perAccount;
    }

    /** Whether the keys are what the journal says now; if not, one may be missing or have changed since. */
    public boolean isComplete() {
        return keys.isComplete();
    }

    /** Whether the key of a caller that stays is still what it was: {@link ApiKeyDirectory#isUnchanged}. */
    public boolean isUnchanged(final Caller caller) {
        return keys.isUnchanged(caller);
    }
}
