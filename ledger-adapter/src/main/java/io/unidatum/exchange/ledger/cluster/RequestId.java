package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.runtime.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;

/** The 128-bit id that makes a command idempotent. */
public record RequestId(long high, long low) {
    /**
     * Derives an id from the command's subject, so that a restarted process retries with the same id.
     *
     * @param purpose the command type, followed by values that identify the command. They are joined with NUL
     *     separators.
     * @return the first 16 bytes of SHA-256 over the parts.
     */
    public static RequestId derived(final String... purpose) {
        final byte[] hash = Sha256.of(String.join("\0", purpose).getBytes(StandardCharsets.UTF_8));
        final ByteBuffer words = ByteBuffer.wrap(hash);
        return new RequestId(words.getLong(), words.getLong());
    }

    public static RequestId random() {
        final ThreadLocalRandom random = ThreadLocalRandom.current();
        return new RequestId(random.nextLong(), random.nextLong());
    }
}
