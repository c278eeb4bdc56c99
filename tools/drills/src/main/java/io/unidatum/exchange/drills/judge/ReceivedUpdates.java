package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.driver.stream.FollowedBook;
import java.util.ArrayList;
import java.util.List;

/** Tracks one subscriber's updates of one book, and checks that their sequences are contiguous. Thread safe. */
final class ReceivedUpdates {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final String subscriber;
    private final List<String> wrong = new ArrayList<>();
    private final FollowedBook book = new FollowedBook();
    private long updates;
    private long snapshots;
    private long updatesBefore;

    ReceivedUpdates(final String subscriber) {
        this.subscriber = subscriber;
    }

    /** Processes a gateway message. Returns false if the subscription was rejected and must be retried. */
    synchronized boolean take(final String text) {
        final JsonNode message;
        try {
            message = MAPPER.readTree(text);
        } catch (final JsonProcessingException ex) {
            wrong.add(subscriber + " was sent invalid JSON: " + text);
            return true;
        }
        if ("error".equals(message.path("type").asText())) {
            return false;
        }
        if (message.has("bids")) {
            takeBook(message);
        }
        return true;
    }

    /** Discards the book after a disconnect. */
    synchronized void cutOff() {
        book.clear();
    }

    /** Resets the count that {@link #laterUpdates()} returns. */
    synchronized void resetUpdateCount() {
        updatesBefore = updates;
    }

    /** The number of updates since {@link #resetUpdateCount()}. */
    synchronized long laterUpdates() {
        return updates - updatesBefore;
    }

    /** The sequence of the last update or snapshot; -1 without a book. */
    synchronized long sequence() {
        return book.sequence();
    }

    /** Returns one line per gap, duplicate or invalid message. */
    synchronized List<String> wrong() {
        return List.copyOf(wrong);
    }

    /** Returns the subscriber's name for use in messages. */
    String subscriber() {
        return subscriber;
    }

    @Override
    public synchronized String toString() {
        return subscriber + ": " + updates + " updates, " + laterUpdates() + " of them after the last fault, "
                + snapshots + " snapshots";
    }

    private void takeBook(final JsonNode message) {
        if (message.path("snapshot").asBoolean()) {
            snapshots++;
        } else {
            updates++;
        }
        // The oldest released build sends no checksum, so only the sequences are judged.
        book.gapBefore(message).ifPresent(gap -> wrong.add(subscriber + ": " + gap));
        try {
            book.apply(message);
        } catch (final RuntimeException ex) {
            wrong.add(subscriber + " was sent invalid levels: " + message);
        }
    }
}
