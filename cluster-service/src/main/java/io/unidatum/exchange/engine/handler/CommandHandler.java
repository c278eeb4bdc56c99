package io.unidatum.exchange.engine.handler;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Executes one type of command. */
public interface CommandHandler {
    /**
     * Executes a command that is well formed, authorised, unexpired and not a duplicate.
     *
     * @param outcome receives the resulting order state; the caller fills in the sequences.
     * @return NONE on success. After a rejection, the state is unchanged and no event has been written.
     */
    RejectReason onCommand(Command command, Outcome outcome);
}
