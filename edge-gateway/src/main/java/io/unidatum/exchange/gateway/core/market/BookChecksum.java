package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.gateway.api.Amounts;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/**
 * Computes the checksum with which clients verify their local book: CRC-32 over the levels as sent, formatted as
 * {@code price:quantity} and joined by {@code |}. Bids precede asks, each best first. Stateless.
 */
final class BookChecksum {
    /** Maximum levels per side in the checksum, to bound its cost. */
    static final int MAX_LEVELS = 100;

    private BookChecksum() {}

    static long of(final FeedMessage.Levels bids, final FeedMessage.Levels asks) {
        final StringBuilder text = new StringBuilder();
        append(bids, text);
        append(asks, text);
        final CRC32 sum = new CRC32();
        sum.update(text.toString().getBytes(StandardCharsets.US_ASCII));
        return sum.getValue();
    }

    private static void append(final FeedMessage.Levels levels, final StringBuilder text) {
        final int count = Math.min(MAX_LEVELS, levels.prices().length);
        for (int i = 0; i < count; i++) {
            if (text.length() > 0) {
                text.append('|');
            }
            text.append(Amounts.text(levels.prices()[i])).append(':').append(Amounts.text(levels.quantities()[i]));
        }
    }
}
