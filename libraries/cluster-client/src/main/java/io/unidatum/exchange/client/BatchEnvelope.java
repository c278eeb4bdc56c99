package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Puts commands that were submitted together into one message. Its request id is the batch's number. */
final class BatchEnvelope {
    private static final int FIRST_COMMAND = MessageHeaderEncoder.ENCODED_LENGTH + BatchDecoder.BLOCK_LENGTH;

    private final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[FIRST_COMMAND + ClusterClient.MAX_BATCH_COMMANDS * Batches.MAX_INNER_LENGTH]);
    private final CommandEncoder encoder = new CommandEncoder(buffer, 0);
    private int count;
    private int length;

    /** Gathers a batch's unsent commands, and returns the next command in the window; null if there is none. */
    PendingCommand gather(final PendingCommand first) {
        count = 0;
        length = FIRST_COMMAND;
        PendingCommand command = first;
        while (command != null && command.batch == first.batch) {
            if (command.isQueued) {
                buffer.putBytes(length, command.buffer, 0, command.length);
                length += command.length;
                count++;
            }
            command = command.next;
        }
        encoder.requestId(0, first.batch).batch().count(count);
        return command;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int count() {
        return count;
    }

    /** Length of the whole message in bytes. */
    int length() {
        return length;
    }
}
