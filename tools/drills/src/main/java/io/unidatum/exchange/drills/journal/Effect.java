package io.unidatum.exchange.drills.journal;

import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.SeenOrder;

/**
 * The effect of an operation according to the journal.
 *
 * @param order the order's state after the command, or null if no order was affected.
 */
public record Effect(Operation operation, JournaledCommand command, SeenOrder order) {
    public long firstSequence() {
        return command.firstSequence();
    }

    public long lastSequence() {
        return command.lastSequence();
    }
}
