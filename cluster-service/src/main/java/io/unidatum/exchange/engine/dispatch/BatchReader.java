package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import org.agrona.DirectBuffer;

/** Validates a whole batch and then iterates over its commands. */
public final class BatchReader {
    static final int MAX_COMMANDS = CommandRules.MAX_BATCH_COMMANDS;

    private final BatchDecoder decoder = new BatchDecoder();
    private final Command probe = new Command();
    private final ExchangeState state;
    private final CommandRouter router;
    private DirectBuffer buffer;
    private int offset;
    private int end;
    private int count;

    public BatchReader(final ExchangeState state, final CommandRouter router) {
        this.state = state;
        this.router = router;
    }

    /**
     * Reads a batch and positions the reader at its first command.
     *
     * @return false if the batch is too short, does not have 1 to 64 commands, contains a command that is malformed or
     *     not allowed in a batch, or has trailing bytes.
     */
    public boolean read(final Command envelope) {
        if (envelope.blockLength() < BatchDecoder.BLOCK_LENGTH) {
            return false;
        }
        buffer = envelope.buffer();
        decoder.wrap(buffer, envelope.blockOffset(), envelope.blockLength(), envelope.version());
        count = decoder.count();
        if (count < 1 || count > MAX_COMMANDS) {
            return false;
        }
        offset = envelope.tailOffset();
        final int first = offset;
        end = first + envelope.tailLength();
        for (int i = 0; i < count; i++) {
            if (!isCommand()) {
                return false;
            }
            next();
        }
        final boolean isWhole = offset == end;
        offset = first;
        return isWhole;
    }

    public int count() {
        return count;
    }

    public DirectBuffer buffer() {
        return buffer;
    }

    /** The offset of the next command's SBE header. */
    public int offset() {
        return offset;
    }

    /** Skips the next command and returns its length, header included. */
    public int next() {
        final int length = length();
        offset += length;
        return length;
    }

    private int length() {
        return CommandRules.lengthInBatch(buffer, offset, end - offset);
    }

    private boolean isCommand() {
        return length() > 0
                && probe.read(buffer, offset, length(), 0)
                && CommandRules.mayBeInBatch(probe.templateId())
                && (probe.templateId() != MassQuoteDecoder.TEMPLATE_ID || state.allowsQuotesInBatches())
                && router.isWellFormed(probe);
    }
}
