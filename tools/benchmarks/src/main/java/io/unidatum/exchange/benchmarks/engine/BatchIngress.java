package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.BatchEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends commands in a Batch, or a lone command by itself, as the encoding versions without groups require. */
final class BatchIngress implements Ingress {
    private static final int ENVELOPE = MessageHeaderDecoder.ENCODED_LENGTH + BatchEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[ENVELOPE + CommandRules.MAX_BATCH_COMMANDS * CommandRules.MAX_FIXED_LENGTH]);
    private final UnsafeBuffer firstCommand = new UnsafeBuffer(buffer, ENVELOPE, CommandRules.MAX_FIXED_LENGTH);
    private final CommandEncoder envelope = new CommandEncoder(buffer, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();
    private int count;
    private int limit;

    @Override
    public void begin() {
        count = 0;
        limit = ENVELOPE;
    }

    @Override
    public boolean add(final DirectBuffer command, final int length) {
        if (count == CommandRules.MAX_BATCH_COMMANDS) {
            return false;
        }
        buffer.putBytes(limit, command, 0, length);
        limit += length;
        count++;
        return true;
    }

    @Override
    public void send(final long timeNs, final CommandLog log) {
        if (count == 1) {
            log.append(timeNs, firstCommand, limit - ENVELOPE);
        } else {
            envelope.batch().count(count);
            log.append(timeNs, buffer, limit);
        }
    }

    @Override
    public void readOutcomes(
            final DirectBuffer response,
            final int offset,
            final int length,
            final Consumer<CommandOutcomeDecoder> consumer) {
        int at = offset;
        while (at < offset + length) {
            consumer.accept(outcome.wrapAndApplyHeader(response, at, header));
            at += MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        }
    }
}
