package io.unidatum.exchange.accounts;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.time.Instant;
import java.util.Locale;
import javax.crypto.spec.SecretKeySpec;

/** The codes that authenticator apps show (TOTP): six digits, new every 30 seconds. Thread safe. */
public final class OneTimeCodes {
    /** Length of a secret. */
    public static final int SECRET_BYTES = 20;

    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    private static final TimeBasedOneTimePasswordGenerator GENERATOR = new TimeBasedOneTimePasswordGenerator();

    private OneTimeCodes() {}

    /**
     * Finds the time step that a code is of: this one, the one before or the one after. Whoever takes a code remembers
     * its step, so that it is good once.
     *
     * @return the step's number; -1 if the code is of none of them.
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

    /** The six digits of a moment. */
    public static String codeAt(final byte[] secret, final Instant time) {
        try {
            return GENERATOR.generateOneTimePasswordString(
                    new SecretKeySpec(secret, GENERATOR.getAlgorithm()), time, Locale.ROOT);
        } catch (final InvalidKeyException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** The otpauth address from which an authenticator app takes a secret, given in Base32. */
    public static String uri(final String issuer, final String name, final String secret) {
        final String label = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        return "otpauth://totp/" + issuer + ":" + label + "?secret=" + secret + "&issuer=" + issuer;
    }

    /** Writes a secret as people type it: Base32 without padding. */
    public static String base32(final byte[] bytes) {
        final StringBuilder text = new StringBuilder();
        int bits = 0;
        int value = 0;
        for (final byte each : bytes) {
            value = value << 8 | each & 0xff;
            bits += 8;
            while (bits >= 5) {
                bits -= 5;
                text.append(BASE32.charAt(value >>> bits & 31));
            }
        }
        return text.toString();
    }
}
