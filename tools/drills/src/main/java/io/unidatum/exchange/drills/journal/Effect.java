package io.unidatum.exchange.drills.journal;

import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.SeenOrder;

/**
 * What an operation did, by the journal.
 *
 * @param order as the command left it; null if the command touched none.
 */
public record Effect(Operation operation, JournalCommand command, SeenOrder order) {
    public long firstSequence() {
        return command.firstSequence();
    }

    public long lastSequence() {
        return command.lastSequence();
    }
}
