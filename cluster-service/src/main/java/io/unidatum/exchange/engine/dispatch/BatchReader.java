package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.command.Session;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/** Decodes the commands of a batch, and validates all of them before the first is executed. */
public final class BatchReader {
    static final int MAX_COMMANDS = CommandRules.MAX_BATCH_COMMANDS;

    private final BatchDecoder decoder = new BatchDecoder();
    private final Command[] commands = new Command[MAX_COMMANDS];
    private final ExchangeState state;
    private final CommandRouter router;

    private int count;

    public BatchReader(final ExchangeState state, final CommandRouter router, final Session session) {
        this.state = state;
        this.router = router;
        Arrays.setAll(commands, index -> new Command(session, state.hashing));
    }

    /**
     * Reads a batch.
     *
     * @return false if the batch is too short, does not have 1 to 64 commands, contains a command that is malformed or
     *     not allowed in a batch, or has trailing bytes.
     */
    public boolean read(final Command envelope) {
        if (envelope.blockLength() < BatchDecoder.BLOCK_LENGTH) {
            return false;
        }
        final DirectBuffer buffer = envelope.buffer();
        decoder.wrap(buffer, envelope.blockOffset(), envelope.blockLength(), envelope.version());
        count = decoder.count();
        if (count < 1 || count > MAX_COMMANDS) {
            return false;
        }
        int offset = envelope.tailOffset();
        final int end = offset + envelope.tailLength();
        for (int i = 0; i < count; i++) {
            final int length = CommandRules.lengthInBatch(buffer, offset, end - offset);
            if (length <= 0 || !commands[i].read(buffer, offset, length, envelope.now()) || !isAllowed(commands[i])) {
                return false;
            }
            offset += length;
        }
        return offset == end;
    }

    public int count() {
        return count;
    }

    public Command command(final int index) {
        return commands[index];
    }

    private boolean isAllowed(final Command command) {
        return CommandRules.mayBeInBatch(command.templateId())
                && (command.templateId() != MassQuoteDecoder.TEMPLATE_ID || state.allowsQuotesInBatches())
                && router.isWellFormed(command);
    }
}
