package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.state.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.OriginWriter;
import io.unidatum.exchange.engine.events.SpendingEvents;
import io.unidatum.exchange.engine.handler.orders.CommandReach;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Outcome;

/**
 * Removes the overdue orders that would distort the checks of a command: its account's own, and those at the top of the
 * book that it would cross. This is a scheduled action with events of its own, so a rejected command still has none.
 */
public final class CommandClearance {
    /** Never read from a message, so it gives events the origin of the exchange itself. */
    private final Command none = new Command();

    private final Outcome unused = new Outcome();
    private final ExchangeState state;
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final DueWork dueWork;
    private final OrderExecution execution;
    private final CommandReach reach;
    private final SpendingEvents spendingEvents;

    public CommandClearance(
            final ExchangeState state,
            final JournalFramer framer,
            final OriginWriter origin,
            final DueWork dueWork,
            final OrderExecution execution) {
        this.state = state;
        this.framer = framer;
        this.origin = origin;
        this.dueWork = dueWork;
        this.execution = execution;
        this.reach = new CommandReach(state, execution.overdueRemoval());
        this.spendingEvents = new SpendingEvents(state, framer, origin);
    }

    /** Prepares for a command that is well formed and authorised. */
    public void before(final Command command) {
        if (state.overdue.mayExist()) {
            clear(command);
        }
    }

    private void clear(final Command command) {
        final int account = state.accounts.customer(command.account());
        if (account == NO_ACCOUNT) {
            return;
        }
        origin.command(none);
        framer.begin(command.now(), state.encodingVersion);
        dueWork.applyTo(account, command.now());
        if (state.accounts.openOrders(account) <= state.overdue.searchLimit) {
            execution.overdueRemoval().clear(account);
        }
        reach.clear(command, account);
        execution.exits().catchUp(unused);
        state.spendingLimits.announce(spendingEvents);
        framer.end();
        origin.command(command);
    }
}
