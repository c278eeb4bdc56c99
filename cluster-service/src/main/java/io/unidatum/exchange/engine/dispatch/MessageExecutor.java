package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.command.MessageCopy;
import io.unidatum.exchange.engine.command.Session;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.order.BalancesQueryDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import io.unidatum.exchange.sbe.order.TestOrderDecoder;
import org.agrona.DirectBuffer;

/** Executes a log entry that is not a group: a command, a batch of commands, a query or a test of an order. */
public final class MessageExecutor {
    private final MessageCopy copy = new MessageCopy();
    private final Outcome outcome = new Outcome();
    private final ExchangeState state;
    private final JournalFramer framer;
    private final CommandRouter router;
    private final CommandExecutor executor;
    private final ResponseWriter responses;
    private final Runnable onRefusalsChanged;
    private final Command command;
    private final BatchReader batch;
    private final BalancesPageWriter balancesPage;

    /** The callback runs after a command that may have changed which markets refuse orders. */
    public MessageExecutor(
            final ExchangeState state,
            final JournalFramer framer,
            final CommandRouter router,
            final CommandExecutor executor,
            final ResponseWriter responses,
            final Session session,
            final Runnable onRefusalsChanged) {
        this.state = state;
        this.framer = framer;
        this.router = router;
        this.executor = executor;
        this.responses = responses;
        this.onRefusalsChanged = onRefusalsChanged;
        command = new Command(session, state.hashing);
        batch = new BatchReader(state, router, session);
        balancesPage = new BalancesPageWriter(state);
    }

    /** Returns the length of the response. */
    public int execute(final DirectBuffer buffer, final int offset, final int length) {
        responses.clear();
        outcome.reset(state.time());
        if (!command.read(copy.of(buffer, offset, length), 0, length, state.time())) {
            return reject(RejectReason.MALFORMED);
        }
        if (command.templateId() == ClusterTimeQueryDecoder.TEMPLATE_ID && command.isFixed()) {
            return responses.writeTime(command, framer.lastSequence());
        }
        return switch (command.templateId()) {
            case BatchDecoder.TEMPLATE_ID -> executeBatch();
            case BalancesQueryDecoder.TEMPLATE_ID -> answerBalancesQuery();
            case TestOrderDecoder.TEMPLATE_ID -> testOrder();
            default -> executeCommand(command);
        };
    }

    private int executeCommand(final Command each) {
        outcome.reset(state.time());
        executor.execute(each, outcome);
        state.positions.dropUnused(1);
        final int responseLength = responses.writeOutcome(each, outcome);
        if (state.publishesRefusalOfOrders() && CommandRouter.mayChangeRefusals(each)) {
            onRefusalsChanged.run();
        }
        return responseLength;
    }

    /** Executes each command of a batch as if it had been sent on its own. */
    private int executeBatch() {
        if (!batch.read(command)) {
            return reject(RejectReason.MALFORMED);
        }
        if (state.initialised() && !state.hasBatches()) {
            return reject(RejectReason.UNSUPPORTED);
        }
        int responseLength = 0;
        for (int i = 0; i < batch.count(); i++) {
            responseLength = executeCommand(batch.command(i));
        }
        return responseLength;
    }

    /** Handles BalancesQuery for a principal with any role. The query is read-only, so its outcome is not stored. */
    private int answerBalancesQuery() {
        if (!command.isFixed() || command.blockLength() < BalancesQueryDecoder.BLOCK_LENGTH) {
            return reject(RejectReason.MALFORMED);
        }
        if (!state.initialised()) {
            return reject(RejectReason.NOT_INITIALISED);
        }
        if (!state.hasBalancesQuery()) {
            return reject(RejectReason.UNSUPPORTED);
        }
        if (state.principals.roleOf(command.principal()) == null) {
            return reject(RejectReason.NOT_AUTHORISED);
        }
        return balancesPage.write(command, framer.lastSequence(), responses.buffer());
    }

    /**
     * Handles TestOrder by running the order's handler up to the point where it would accept the order. No encoding
     * version is required: the state is unchanged, exactly as on an older build that rejects the command as malformed.
     */
    private int testOrder() {
        if (!command.openTest() || !router.isWellFormed(command)) {
            return reject(RejectReason.MALFORMED);
        }
        // ReplaceOrder can be tested before its encoding version is enabled, because gateways then emulate it with a
        // test, a cancel and a new order.
        if (router.isDormant(command) && command.templateId() != ReplaceOrderDecoder.TEMPLATE_ID) {
            return reject(RejectReason.UNSUPPORTED);
        }
        final RejectReason reason = executor.test(command, outcome);
        return reason == RejectReason.NONE
                ? responses.writeTested(command, outcome.tested, framer.lastSequence())
                : reject(reason);
    }

    private int reject(final RejectReason reason) {
        outcome.reject(reason);
        return responses.writeOutcome(command, outcome);
    }
}
