package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;

/** Generates random bearer tokens for links, sessions and devices. Only their hashes are stored. */
final class Tokens {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int BYTES = 24;

    private Tokens() {}

    static String random() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(randomBytes(BYTES));
    }

    static byte[] randomBytes(final int length) {
        final byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** Hashes a token with SHA-256. Tokens have enough entropy that a slow hash is unnecessary. */
    static byte[] hash(final String token) {
        return Sha256.of(token.getBytes(StandardCharsets.UTF_8));
    }
}
