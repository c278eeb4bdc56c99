package io.unidatum.exchange.runtime;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256 helpers that throw no checked exceptions. */
public final class Sha256 {
    /** Cached per thread, because the provider lookup costs more than a short hash. */
    private static final ThreadLocal<MessageDigest> DIGEST = ThreadLocal.withInitial(Sha256::digest);

    private Sha256() {}

    public static byte[] of(final byte[] bytes) {
        return DIGEST.get().digest(bytes);
    }

    /** Returns a new digest, which is not thread safe. */
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException ex) {
            throw new IllegalStateException("this JDK has no SHA-256", ex);
        }
    }
}
