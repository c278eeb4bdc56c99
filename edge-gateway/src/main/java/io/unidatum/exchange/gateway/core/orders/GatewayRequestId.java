package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.runtime.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The 128-bit id by which the cluster deduplicates requests. It derives from the Idempotency-Key if there is one, and
 * otherwise from the signature, so that a replayed request has no second effect. Without either, it is random.
 *
 * @param isRandom whether the gateway has made it up. No client can repeat such an id, so the cluster need not remember
 *     it if the command has a number.
 */
public record GatewayRequestId(long high, long low, boolean isRandom) {
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9._:-]{1,64}");

    /** Derives the id of a request. The idempotency key may be null. */
    public static GatewayRequestId of(final Caller caller, final String idempotencyKey) {
        if (idempotencyKey != null) {
            final String text = Long.toUnsignedString(caller.account()) + ":" + idempotencyKey;
            return ofBytes(Sha256.of(text.getBytes(StandardCharsets.US_ASCII)), false);
        }
        return caller.isSigned() ? ofBytes(caller.signature(), false) : random();
    }

    /** A new id that no other request has. */
    public static GatewayRequestId random() {
        return new GatewayRequestId(RandomBits.nextLong(), RandomBits.nextLong(), true);
    }

    /**
     * Checks an Idempotency-Key.
     *
     * @param key the header's value, null if there is none.
     * @throws io.unidatum.exchange.gateway.api.ApiException INVALID_IDEMPOTENCY_KEY if its length or characters are
     *     invalid.
     */
    public static String checkKey(final String key) {
        if (key != null && !KEY.matcher(key).matches()) {
            throw ApiError.badRequest(
                    "INVALID_IDEMPOTENCY_KEY", "Idempotency-Key must be 1 to 64 letters, digits or . _ : -");
        }
        return key;
    }

    /** Deterministically derives the id of a batch entry. */
    public GatewayRequestId part(final int index) {
        final ByteBuffer parts = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
                .putLong(high)
                .putLong(low)
                .putInt(index);
        return ofBytes(Sha256.of(parts.array()), isRandom);
    }

    /**
     * Returns a 64-bit digest of the id, unless no retry can have it. XOR is sufficient, because the bits are already
     * uniformly distributed.
     */
    long fingerprint() {
        return isRandom ? OrderAdmission.NO_FINGERPRINT : high ^ low;
    }

    private static GatewayRequestId ofBytes(final byte[] bytes, final boolean isRandom) {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new GatewayRequestId(buffer.getLong(), buffer.getLong(), isRandom);
    }
}
