package io.unidatum.exchange.cli.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.rest.BookLevel;
import io.unidatum.exchange.cli.rest.TopOfBook;
import io.unidatum.exchange.driver.stream.FollowedBook;
import java.util.HashMap;
import java.util.Map;

/**
 * Compares the published best prices with the expected ones at the same instrument sequence. Either may arrive first.
 * Thread safe.
 */
final class TopStream {
    private final Map<Long, TopOfBook> expected = new HashMap<>();
    private final Map<Long, TopOfBook> published = new HashMap<>();
    private final FollowedBook book = new FollowedBook();
    private long publishedSequence;
    private long compared;
    private String difference = "";

    /** Records the expected top of the book after a response. */
    synchronized void expect(final long sequence, final TopOfBook top) {
        if (published.containsKey(sequence)) {
            compare(sequence, top, published.remove(sequence));
        } else if (sequence > publishedSequence) {
            expected.put(sequence, top);
        }
    }

    /** Handles a WebSocket message; only the {@code orderbook} channel is used. */
    synchronized void onMessage(final JsonNode message) {
        if (!"orderbook".equals(message.path("type").asText())) {
            return;
        }
        book.apply(message);
        final long sequence = message.path("sequence").asLong();
        publishedSequence = Math.max(publishedSequence, sequence);
        final TopOfBook top = new TopOfBook(BookLevel.bestOf(book.bids()), BookLevel.bestOf(book.asks()));
        if (expected.containsKey(sequence)) {
            compare(sequence, expected.get(sequence), top);
            expected.keySet().removeIf(known -> known <= sequence);
        } else {
            published.put(sequence, top);
        }
    }

    synchronized long publishedSequence() {
        return publishedSequence;
    }

    /** Returns the number of published states that were compared. */
    synchronized long compared() {
        return compared;
    }

    /** Describes the first difference, or returns an empty string if there was none. */
    synchronized String difference() {
        return difference;
    }

    private void compare(final long sequence, final TopOfBook expectedTop, final TopOfBook publishedTop) {
        compared++;
        if (difference.isEmpty() && !expectedTop.equals(publishedTop)) {
            difference = "at instrument sequence " + sequence + " the WebSocket published " + publishedTop
                    + ", the responses imply " + expectedTop;
        }
    }
}
