package io.unidatum.exchange.drills.journal;

import java.util.List;

/**
 * What one command did, or what the exchange did by itself because a time had come.
 *
 * @param requestId of the command, 32 hex digits; empty if nobody sent one.
 * @param events in their order, at least one.
 */
public record JournalCommand(String requestId, List<JournalEvent> events) {
    /**
     * Groups events into a command.
     *
     * @param events in their order, at least one.
     * @return the command, under the request id that an event of it tells of.
     */
    public static JournalCommand of(final List<JournalEvent> events) {
        for (final JournalEvent event : events) {
            if (!event.requestId().isEmpty()) {
                return new JournalCommand(event.requestId(), List.copyOf(events));
            }
        }
        return new JournalCommand("", List.copyOf(events));
    }

    public long firstSequence() {
        return events.get(0).sequence();
    }

    public long lastSequence() {
        return events.get(events.size() - 1).sequence();
    }
}
