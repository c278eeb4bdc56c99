package io.unidatum.exchange.runtime;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HMAC-SHA256. Thread safe. */
public final class Hmac {
    private static final String ALGORITHM = "HmacSHA256";

    /** Cached per thread, because the provider lookup costs more than a signature. */
    private static final ThreadLocal<Mac> MAC = new ThreadLocal<>();

    private Hmac() {}

    /** Returns the HMAC of a UTF-8 string, in hex. */
    public static String sign(final String secret, final String text) {
        return HexFormat.of()
                .formatHex(of(secret.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the 32-byte HMAC of the concatenated parts. */
    public static byte[] of(final byte[] secret, final byte[]... parts) {
        try {
            if (MAC.get() == null) {
                MAC.set(Mac.getInstance(ALGORITHM));
            }
            final Mac mac = MAC.get();
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            for (final byte[] part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException("this JDK has no " + ALGORITHM, ex);
        }
    }
}
