package io.unidatum.exchange.drills.history;

import io.unidatum.exchange.runtime.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The 128 bits by which the exchange recognises a request, as 32 hex digits: origins of events in the journal. */
public final class RequestIds {
    private static final int BYTES = 16;

    private RequestIds() {}

    /**
     * Of a REST request with an {@code Idempotency-Key}, as docs/rest-api.md says. Requests without one cannot be found
     * in the journal, so a load gives every write a key.
     *
     * @return 32 hex digits.
     */
    public static String ofIdempotencyKey(final long account, final String idempotencyKey) {
        final String text = Long.toUnsignedString(account) + ":" + idempotencyKey;
        return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.US_ASCII)), 0, BYTES);
    }

    /**
     * Of an SBE command's header.
     *
     * @param high upper 64 bits.
     * @param low lower 64 bits.
     * @return 32 hex digits.
     */
    public static String of(final long high, final long low) {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
