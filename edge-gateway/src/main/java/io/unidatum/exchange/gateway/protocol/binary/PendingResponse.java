package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.client.CommandFailure;
import io.unidatum.exchange.client.CommandListener;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeEncoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelEncoder;
import io.unidatum.exchange.sbe.order.MassCancelEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tracks one in-flight command and holds its framed response. Instances are pooled. The event loop passes one to the
 * cluster client, whose thread writes the response and queues it back.
 */
final class PendingResponse implements CommandListener {
    static final int FRAME_LENGTH =
            SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + CommandOutcomeEncoder.BLOCK_LENGTH;

    private static final int BLOCK = SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;

    final byte[] frame = new byte[FRAME_LENGTH];
    BinarySession session;
    long requestIdHigh;
    long requestIdLow;
    int templateId;
    long startedNs;
    boolean isNumbered;

    /** Null unless the command is a mass quote that reports its levels. */
    ReportedQuote quote;

    /** The neighbour in the {@link ResponseQueue}. */
    PendingResponse link;

    /** The failure, or null if the frame holds an outcome. */
    CommandFailure failure;

    private final UnsafeBuffer buffer = new UnsafeBuffer(frame);
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();
    private final CommandOutcomeEncoder encoder = new CommandOutcomeEncoder();
    private final ResponseQueue queue;

    PendingResponse(final ResponseQueue queue) {
        this.queue = queue;
        SimpleOpenFraming.put(buffer, 0, FRAME_LENGTH);
        encoder.wrapAndApplyHeader(buffer, SimpleOpenFraming.HEADER_LENGTH, new MessageHeaderEncoder());
        outcome.wrap(buffer, BLOCK, CommandOutcomeEncoder.BLOCK_LENGTH, CommandOutcomeEncoder.SCHEMA_VERSION);
    }

    /** Returns the outcome in the frame. */
    CommandOutcomeDecoder outcome() {
        return outcome;
    }

    /** Answers the command with a Reject instead of an outcome. */
    void reject(final RejectCode code, final String text) {
        session.reject(code, templateId, requestIdHigh, requestIdLow, text);
    }

    @Override
    public CommandIdentity identity() {
        return isNumbered ? CommandIdentity.CLIENT_NUMBER : CommandIdentity.REQUEST_ID;
    }

    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        failure = null;
        outcome.buffer().getBytes(outcome.offset(), frame, BLOCK, CommandOutcomeEncoder.BLOCK_LENGTH);
        // The cluster knows a numbered command by its epoch and number, and the client by its request id.
        encoder.requestIdHigh(requestIdHigh).requestIdLow(requestIdLow);
        if (isSparingMassCancel(outcome)) {
            // The cluster accepts it because it ends the older orders. The client must not take that for success.
            encoder.rejectReason(RejectReason.EXPIRED_COMMAND);
        }
        queue.add(this);
    }

    private static boolean isSparingMassCancel(final CommandOutcomeDecoder outcome) {
        final int command = outcome.commandTemplateId();
        return (command == MassCancelEncoder.TEMPLATE_ID || command == FirmMassCancelEncoder.TEMPLATE_ID)
                && outcome.leavesQuantity() > 0;
    }

    @Override
    public void onFailure(final CommandFailure reason) {
        failure = reason;
        queue.add(this);
    }
}
