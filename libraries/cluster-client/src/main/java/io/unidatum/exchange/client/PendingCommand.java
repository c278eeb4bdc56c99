package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.RiskReduction;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.BalancesQueryDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import io.unidatum.exchange.sbe.order.TestOrderDecoder;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A slot in the command window, holding an encoded command and its retry state. The submitting thread fills it and then
 * hands it over to the client's thread.
 *
 * <p>A term here means one session under one leader. Copies sent in an earlier term are either lost or precede all
 * copies of a later term in the Raft log.
 */
final class PendingCommand {
    private static final int HEADER_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int HIGH_OFFSET = HEADER_OFFSET + CommandHeaderDecoder.requestIdHighEncodingOffset();
    private static final int LOW_OFFSET = HEADER_OFFSET + CommandHeaderDecoder.requestIdLowEncodingOffset();

    private static final long MAX_PROLONGED_LIFE_NS = TimeUnit.SECONDS.toNanos(8);

    /** The slot's place in its {@link SlotRing}. */
    final int index;

    /** A part of the ring's bytes, until a command is too large for it. */
    final UnsafeBuffer buffer;

    int length;
    int templateId;
    CommandIdentity identity;
    long requestIdHigh;
    long requestIdLow;
    long deadlineNs;
    CommandListener listener;

    /** Whether the command is a cancel, as are all that were submitted with it. Such commands outlast a pause. */
    boolean isCancel;

    /** Links the commands of a batch. The link is valid only until they are sent. */
    PendingCommand nextInBatch;

    /** The number of commands that were submitted together, if this is the first of them and is to be numbered. */
    int submittedCommands;

    /** The most that those commands can take in a group, in bytes. */
    int submittedLength;

    /** The number of the command's batch; 0 if it is sent alone. */
    long batch;

    /** Neighbours in the window, in the order of submission. */
    PendingCommand previous;

    PendingCommand next;

    /** The next command with the same request id, which is parked until this one completes. */
    PendingCommand nextWithSameId;

    boolean isParked;

    /** Whether the command is waiting for its first send in this term. */
    boolean isQueued;

    /** Whether the last failed offer was due to back pressure rather than a missing connection. */
    boolean wasBackPressured;

    /** Suspends resends after an uncached reject, while the response to another copy is outstanding. */
    boolean isHolding;

    /** Number of copies sent in this term or, if numbered, in this epoch. {@code responses} counts their responses. */
    int copies;

    int responses;

    /** Number of copies from earlier terms that received no response. */
    int earlierOutstanding;

    boolean wasSent;
    long nextSendNs;
    long resendDelayNs;

    PendingCommand(final int index, final UnsafeBuffer buffer) {
        this.index = index;
        this.buffer = buffer;
    }

    void fill(
            final DirectBuffer command,
            final int offset,
            final int commandLength,
            final long deadline,
            final CommandListener commandListener) {
        if (commandLength > buffer.capacity()) {
            buffer.wrap(new byte[ClusterClient.MAX_COMMAND_LENGTH]);
        }
        buffer.putBytes(0, command, offset, commandLength);
        length = commandLength;
        requestIdHigh = buffer.getLong(HIGH_OFFSET, ByteOrder.LITTLE_ENDIAN);
        requestIdLow = buffer.getLong(LOW_OFFSET, ByteOrder.LITTLE_ENDIAN);
        deadlineNs = deadline;
        templateId = buffer.getShort(MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN) & 0xffff;
        identity = commandListener.identity();
        listener = commandListener;
    }

    /** Whether it has no effect, and so needs neither a number nor a place in the order of commands. */
    boolean isQuery() {
        return templateId == ClusterTimeQueryDecoder.TEMPLATE_ID
                || templateId == BalancesQueryDecoder.TEMPLATE_ID
                || templateId == TestOrderDecoder.TEMPLATE_ID;
    }

    /** Sets {@link #isCancel} for the chain that starts here. A batch fails or waits as a whole. */
    void classifyChain() {
        boolean areCancels = true;
        for (PendingCommand command = this; areCancels && command != null; command = command.nextInBatch) {
            areCancels = RiskReduction.isCancel(command.buffer, 0);
        }
        for (PendingCommand command = this; areCancels && command != null; command = command.nextInBatch) {
            command.isCancel = true;
        }
    }

    /** Gives a cancel back the time that a pause of this process has taken from it. */
    void prolongIfCancel(final long pauseNs, final long nowNs) {
        if (isCancel) {
            // One that was submitted as the pause ended has lost nothing, and must not wait much longer.
            deadlineNs += Math.max(0, Math.min(pauseNs, nowNs + MAX_PROLONGED_LIFE_NS - deadlineNs));
        }
    }

    void onSent(final long nowNs) {
        copies++;
        wasSent = true;
        isQueued = false;
        nextSendNs = nowNs + resendDelayNs;
    }

    /** Counts the rejection of the whole batch as the response to one copy, and schedules an individual resend. */
    void onBatchRefused(final boolean isCurrentTerm, final long nowNs) {
        if (isCurrentTerm) {
            responses++;
        } else if (earlierOutstanding > 0) {
            earlierOutstanding--;
        }
        batch = 0;
        nextSendNs = nowNs;
    }

    void onNewTerm(final long firstResendDelayNs) {
        earlierOutstanding += copies - responses;
        copies = 0;
        responses = 0;
        isHolding = false;
        resendDelayNs = firstResendDelayNs;
    }

    void clear() {
        listener = null;
        isCancel = false;
        nextInBatch = null;
        submittedCommands = 0;
        submittedLength = 0;
        batch = 0;
        previous = null;
        next = null;
        nextWithSameId = null;
        isParked = false;
        isQueued = false;
        wasBackPressured = false;
        isHolding = false;
        copies = 0;
        responses = 0;
        earlierOutstanding = 0;
        wasSent = false;
        nextSendNs = 0;
        resendDelayNs = 0;
    }
}
