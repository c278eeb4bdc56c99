package io.unidatum.exchange.accounts;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.time.Instant;
import java.util.Locale;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;

/** Generates and verifies time-based one-time passwords (TOTP) of six digits with a 30-second step. Thread safe. */
public final class OneTimeCodes {
    /** Length of a TOTP secret in bytes. */
    public static final int SECRET_BYTES = 20;

    private static final TimeBasedOneTimePasswordGenerator GENERATOR = new TimeBasedOneTimePasswordGenerator();

    private OneTimeCodes() {}

    /**
     * Matches a code against the previous, current and next time steps. The caller must record the step to prevent
     * reuse of the code.
     *
     * @return the matching step, or -1 if there is none.
     */
    public static long stepOf(final byte[] secret, final String code, final Instant now) {
        final String digits = code.replaceAll("[\\s-]", "");
        final long stepMs = GENERATOR.getTimeStep().toMillis();
        final long present = now.toEpochMilli() / stepMs;
        for (long step = present - 1; step <= present + 1; step++) {
            if (digits.equals(codeAt(secret, Instant.ofEpochMilli(step * stepMs)))) {
                return step;
            }
        }
        return -1;
    }

    /** Returns the six-digit code for the given time. */
    public static String codeAt(final byte[] secret, final Instant time) {
        try {
            return GENERATOR.generateOneTimePasswordString(
                    new SecretKeySpec(secret, GENERATOR.getAlgorithm()), time, Locale.ROOT);
        } catch (final InvalidKeyException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** Returns the otpauth URI that provisions an authenticator app with a Base32 secret. */
    public static String uri(final String issuer, final String name, final String secret) {
        // Apps split the label at its first colon, even an encoded one.
        final String encoded = encode(issuer.replace(":", ""));
        return "otpauth://totp/" + encoded + ":" + encode(name) + "?secret=" + secret + "&issuer=" + encoded;
    }

    private static String encode(final String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Encodes a secret as Base32. Its length must be a multiple of five bytes, so that there is no padding. */
    public static String base32(final byte[] bytes) {
        return new Base32().encodeToString(bytes);
    }
}
