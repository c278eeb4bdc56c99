package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.engine.model.ModelPacking.Message;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** The short form of the outcomes in a group's response, written from its specification. */
public final class ModelOutcomes {
    private ModelOutcomes() {}

    /** Shortens a CommandOutcome, which is marked if it rejects the number that its command has in the group. */
    public static byte[] shorten(final Message message, final long epoch, final long number) {
        final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(message.bytes()), 0, new MessageHeaderDecoder());
        final boolean hasId = outcome.requestIdHigh() != epoch || outcome.requestIdLow() != number;
        final boolean hasFills = outcome.filledQuantity() != 0 || outcome.filledNotional() != 0 || outcome.fee() != 0;
        final boolean isReplayed = outcome.replayed() == BooleanType.TRUE;
        final ByteBuffer form = ByteBuffer.allocate(96).order(ByteOrder.LITTLE_ENDIAN);
        form.putShort(
                (short) ((hasId ? 1 : 0) + (hasFills ? 2 : 0) + (isReplayed ? 4 : 0) + (message.isMarked() ? 8 : 0)));
        form.put((byte) outcome.orderStatusRaw()).put((byte) outcome.cancelReasonRaw());
        form.putShort((short) outcome.commandTemplateId()).putShort((short) outcome.rejectReasonRaw());
        form.putLong(outcome.account()).putLong(outcome.orderId()).putLong(outcome.leavesQuantity());
        form.putLong(outcome.firstSequence()).putLong(outcome.lastSequence());
        if (hasId) {
            form.putLong(outcome.requestIdHigh()).putLong(outcome.requestIdLow());
        }
        if (hasFills) {
            form.putLong(outcome.filledQuantity())
                    .putLong(outcome.filledNotional())
                    .putLong(outcome.fee());
        }
        if (isReplayed) {
            form.putLong(outcome.time());
        }
        return Arrays.copyOf(form.array(), form.position());
    }
}
