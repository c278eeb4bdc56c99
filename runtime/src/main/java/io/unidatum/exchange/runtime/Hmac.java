package io.unidatum.exchange.runtime;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HMAC-SHA256. Thread safe. */
public final class Hmac {
    private static final String ALGORITHM = "HmacSHA256";

    /** Finding the provider takes longer than a signature. */
    private static final ThreadLocal<Mac> MAC = new ThreadLocal<>();

    private Hmac() {}

    /** The signature of a text, in hex. */
    public static String sign(final String secret, final String text) {
        return HexFormat.of()
                .formatHex(of(secret.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The signature, 32 bytes, of the parts joined without anything between. */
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
