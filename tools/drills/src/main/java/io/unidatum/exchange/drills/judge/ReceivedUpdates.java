package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;

/** Tracks one subscriber's updates of one book, and checks that their sequences are contiguous. Thread safe. */
final class ReceivedUpdates {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int NONE = -1;

    private final String subscriber;
    private final List<String> wrong = new ArrayList<>();
    private long sequence = NONE;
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
        sequence = NONE;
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
        return sequence;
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
            final long previous = message.path("previous_sequence").asLong(NONE);
            if (previous != sequence) {
                wrong.add(subscriber + ": an update follows " + previous + ", the last one ended at " + sequence);
            }
        }
        sequence = message.path("sequence").asLong();
    }
}
