package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.orders.CommandReach;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.OverdueOrders;
import io.unidatum.exchange.engine.state.requests.Outcome;

/**
 * Removes the overdue orders that would distort the checks of a command: its account's own, and those at the top of the
 * book that it would cross. This is a scheduled action with events of its own, so a rejected command still has none.
 */
public final class OverdueCleanup {

    private final Outcome unused = new Outcome();
    private final ExchangeState state;
    private final OverdueOrders overdue;
    private final CommandEvents events;
    private final DueWork dueWork;
    private final OrderExecution execution;
    private final CommandReach reach;

    public OverdueCleanup(
            final ExchangeState state,
            final CommandEvents events,
            final DueWork dueWork,
            final OrderExecution execution) {
        this.state = state;
        this.overdue = state.overdue;
        this.events = events;
        this.dueWork = dueWork;
        this.execution = execution;
        this.reach = new CommandReach(state, execution.overdueRemoval());
    }

    /** Prepares for a command that is well formed and authorised. */
    public void before(final Command command) {
        if (overdue.mayExist()) {
            clear(command);
        }
    }

    private void clear(final Command command) {
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return;
        }
        events.beginOwn(command.now());
        dueWork.applyTo(account, command.now());
        if (state.accounts.openOrders(account) <= state.overdue.searchLimit()) {
            execution.overdueRemoval().clear(account);
        }
        reach.clear(command, account);
        execution.exits().catchUp(unused);
        events.end();
    }
}
