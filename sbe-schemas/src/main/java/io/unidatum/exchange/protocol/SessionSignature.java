package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.session.LogonDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.DirectBuffer;

/** What both sides of the binary protocol prove that they hold the API key's secret by. HMAC-SHA256, 32 bytes. */
public final class SessionSignature {
    /** Length of a nonce, a secret and a signature in bytes. */
    public static final int LENGTH = 32;

    private static final String ALGORITHM = "HmacSHA256";
    private static final byte[] LOGON = "exchange-binary-logon-1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ACCEPT = "exchange-binary-accept-1".getBytes(StandardCharsets.US_ASCII);

    private SessionSignature() {}

    /** The client's signature of a Logon, 32 bytes, over everything in it but the signature. */
    public static byte[] ofLogon(
            final byte[] secret, final byte[] serverNonce, final DirectBuffer buffer, final int blockOffset) {
        final byte[] signed = new byte[LogonDecoder.signatureEncodingOffset()];
        buffer.getBytes(blockOffset, signed);
        return hmac(secret, LOGON, serverNonce, signed);
    }

    /** The gateway's proof, 32 bytes, that it knows the secret, too. */
    public static byte[] ofAcceptance(final byte[] secret, final byte[] clientNonce, final byte[] serverNonce) {
        return hmac(secret, ACCEPT, clientNonce, serverNonce);
    }

    private static byte[] hmac(final byte[] secret, final byte[]... parts) {
        try {
            final Mac mac = Mac.getInstance(ALGORITHM);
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
