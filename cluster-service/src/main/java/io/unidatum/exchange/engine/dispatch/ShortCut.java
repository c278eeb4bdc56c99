package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.state.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.command.CommandBytes;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.matching.TriggerCascade;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Sender;
import io.unidatum.exchange.protocol.MessageUnpacker;
import io.unidatum.exchange.protocol.ReservedAccounts;

/**
 * Executes the most frequent commands of a group with fewer checks: numbered limit orders without optional terms, and
 * cancels. It reads a command where it was unpacked. Its results equal those of the {@link CommandExecutor}, which
 * gets every command that the short cut declines.
 *
 * <p>A forgotten check here would bypass a rule about money. The short cut is therefore closed unless the exchange, the
 * account and the market each say that they are plain. Each of them lists the states that are plain, so a new state
 * closes the short cut. A new rule needs a new encoding version, in which {@link ExchangeState#isPlain} is false.
 */
public final class ShortCut {
    private final ExchangeState state;
    private final AccountRegistry accounts;
    private final TriggerCascade cascade;
    private final NumberedCommand command;
    private final PlainOrders orders;

    private boolean isEnabled = true;
    private long count;

    public ShortCut(
            final ExchangeState state,
            final JournalFramer framer,
            final CommandEvents events,
            final CommandExecutor executor,
            final OrderExecution execution,
            final GroupResponse response) {
        this.state = state;
        this.accounts = state.accounts;
        this.cascade = execution.cascade();
        command = new NumberedCommand(state, response);
        orders = new PlainOrders(state, new PlainExecution(state, framer, events, executor, execution, command));
    }

    /** Closes the short cut for good, so that a test can compare the results. */
    public void disable() {
        isEnabled = false;
    }

    /** The number of commands that have taken the short cut in this process. */
    public long count() {
        return count;
    }

    void beginGroup(final Sender sender, final boolean isResponding) {
        command.beginGroup(sender, isResponding);
    }

    /**
     * Executes consecutive commands of a group, until one needs the general checks.
     *
     * @param lookahead has prefetched the commands from {@code start} to {@code end}.
     * @param firstNumber the number of the group's first command.
     * @return the index of the first command that has not been executed.
     */
    int execute(
            final MessageUnpacker group,
            final Lookahead lookahead,
            final long firstNumber,
            final int start,
            final int end) {
        final byte[] in = group.buffer().byteArray();
        long reviewedTradeId = state.nextTradeId();
        boolean isOpen = isOpen();
        int index = start;
        while (isOpen && index < end && takes(group, in, index, firstNumber + index, lookahead)) {
            index++;
            // Trades can add positions and balances. Nothing else in the short cut can end the exchange's plain state.
            if (state.nextTradeId() != reviewedTradeId) {
                reviewedTradeId = state.nextTradeId();
                isOpen = isOpen();
            }
        }
        count += index - start;
        return index;
    }

    /** Triggered orders that are still queued must be executed by the next command, which takes the general path. */
    private boolean isOpen() {
        return isEnabled && state.isPlain() && !cascade.hasWork();
    }

    private boolean takes(
            final MessageUnpacker group,
            final byte[] in,
            final int index,
            final long number,
            final Lookahead lookahead) {
        final long at = group.offset(index);
        final int account = lookahead.account(index);
        if (account == NO_ACCOUNT
                || !accounts.isPlain(account)
                || !command.read(in, at, number, group.isMarked(index))
                || command.account() < ReservedAccounts.FIRST_CUSTOMER
                || !AccessPolicy.isInTime(state, CommandBytes.validUntil(in, at))) {
            return false;
        }
        final int length = group.length(index);
        return CommandBytes.isNewOrder(in, at, length)
                ? orders.place(in, at, account, lookahead.clientHash(index))
                : CommandBytes.isCancel(in, at, length) && orders.cancel(in, at, account, lookahead.clientHash(index));
    }
}
