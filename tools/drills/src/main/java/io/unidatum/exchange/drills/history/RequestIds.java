package io.unidatum.exchange.drills.history;

import io.unidatum.exchange.runtime.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Formats 128-bit request ids as 32 hex digits, as they appear in the origin field of journal events. */
public final class RequestIds {
    private static final int BYTES = 16;

    private RequestIds() {}

    /**
     * Derives the request id from a REST {@code Idempotency-Key}, as specified in docs/developers/rest-api.md. Loads
     * set a key on every write, because a request without one cannot be found in the journal.
     */
    public static String ofIdempotencyKey(final long account, final String idempotencyKey) {
        final String text = Long.toUnsignedString(account) + ":" + idempotencyKey;
        return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.US_ASCII)), 0, BYTES);
    }

    /** Formats the upper and lower 64 bits of the request id in an SBE command header. */
    public static String of(final long high, final long low) {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
