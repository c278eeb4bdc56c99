package io.unidatum.exchange.drills.journal;

import java.util.List;

/**
 * The events caused by one command or timer.
 *
 * @param requestId the command's id as 32 hex digits; empty for a timer.
 * @param events at least one event, in journal order.
 */
public record JournaledCommand(String requestId, List<JournalEvent> events) {
    /** Groups a non-empty, ordered list of events into a command, using the first request id found in them. */
    public static JournaledCommand of(final List<JournalEvent> events) {
        for (final JournalEvent event : events) {
            if (!event.requestId().isEmpty()) {
                return new JournaledCommand(event.requestId(), List.copyOf(events));
            }
        }
        return new JournaledCommand("", List.copyOf(events));
    }

    public long firstSequence() {
        return events.get(0).sequence();
    }

    public long lastSequence() {
        return events.get(events.size() - 1).sequence();
    }
}
