package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.orders.Admission;
import io.unidatum.exchange.gateway.core.orders.CommandSender;
import io.unidatum.exchange.gateway.core.orders.MinNotionalRule;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.RejectMemory;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.NumberedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Validates the commands of logged-on sessions, stamps them with the caller's identity, submits them and sends back the
 * outcomes. Confined to the binary port's event loop.
 */
final class BinaryCommandHandler {
    private final CommandSender sender;
    private final MinNotionalRule minNotional;
    private final ReadModel readModel;
    private final ResponseQueue responses;
    private final BinaryCounters counters;
    private final int maxInFlight;
    private final CommandGate gate = new CommandGate();
    private final NumberedEnvelope envelope = new NumberedEnvelope();
    private final PendingResponse[] taken = new PendingResponse[CommandRules.MAX_BATCH_COMMANDS];

    BinaryCommandHandler(
            final BinaryVerticle.Parts parts,
            final ResponseQueue responses,
            final BinaryCounters counters,
            final int maxInFlight) {
        this.sender = parts.sender();
        this.minNotional = parts.minNotional();
        this.readModel = parts.readModel();
        this.responses = responses;
        this.counters = counters;
        this.maxInFlight = maxInFlight;
    }

    /** Handles a message of the order entry schema; returns false if the session has ended because of it. */
    boolean onCommand(final BinarySession session, final UnsafeBuffer buffer, final int offset, final int length) {
        return onCommand(session, buffer, offset, length, false);
    }

    /** Handles a Numbered message; returns false if the session has ended because of it. */
    boolean onNumbered(final BinarySession session, final UnsafeBuffer buffer, final int offset, final int length) {
        if (!envelope.wrap(buffer, offset, length)) {
            session.refuse(RejectCode.BAD_MESSAGE, NumberedDecoder.TEMPLATE_ID);
            return false;
        }
        return onCommand(session, buffer, offset + envelope.length(), length - envelope.length(), true);
    }

    void onResponse(final PendingResponse response) {
        final BinarySession session = response.session;
        session.inFlight--;
        if (response.failure == null) {
            final RejectReason reason = response.rejectReason();
            counters.onOutcome(reason, System.nanoTime() - response.startedNs);
            if (!response.isNumbered && sendAsReject(response, reason)) {
                return;
            }
            session.send(response.frame, 0, PendingResponse.FRAME_LENGTH);
            final long sequence = response.lastSequence();
            if (sequence != 0) {
                readModel.expect(response.account(), sequence);
            }
            return;
        }
        final RejectCode code =
                switch (response.failure) {
                    case UNAVAILABLE -> RejectCode.UNAVAILABLE;
                    case BACK_PRESSURED -> RejectCode.OVERLOADED;
                    case IN_DOUBT -> RejectCode.IN_DOUBT;
                };
        session.reject(code, response.templateId, response.requestIdHigh, response.requestIdLow);
    }

    private boolean onCommand(
            final BinarySession session,
            final UnsafeBuffer buffer,
            final int offset,
            final int length,
            final boolean isNumbered) {
        final RejectCode form = gate.inspect(buffer, offset, length);
        if (form == RejectCode.BAD_MESSAGE) {
            session.refuse(form, CommandGate.templateId(buffer, offset));
            return false;
        }
        counters.onCommands(gate.commands());
        if (form != RejectCode.NULL_VAL) {
            final boolean hasHeader = length >= CommandGate.MIN_LENGTH;
            session.reject(
                    form,
                    CommandGate.templateId(buffer, offset),
                    hasHeader ? CommandGate.requestIdHigh(buffer, offset) : 0,
                    hasHeader ? CommandGate.requestIdLow(buffer, offset) : 0);
            return true;
        }
        // A cluster that takes numbered commands checks the minimum value itself.
        final int kept = isNumbered || gate.orders() == 0 ? length : withoutTooSmall(session, buffer, offset, length);
        if (kept > 0) {
            final RejectCode invalid =
                    isNumbered ? envelope.check(CommandGate.templateId(buffer, offset)) : RejectCode.NULL_VAL;
            final RejectCode refused =
                    invalid == RejectCode.NULL_VAL ? submit(session, buffer, offset, kept, isNumbered) : invalid;
            if (refused != RejectCode.NULL_VAL) {
                rejectAll(session, buffer, offset, kept, refused);
            }
        }
        return true;
    }

    /**
     * Sends a session-level Reject in place of an outcome whose reason older clients cannot decode. Returns false if
     * every client knows the reason.
     */
    private static boolean sendAsReject(final PendingResponse response, final RejectReason reason) {
        final BinarySession session = response.session;
        if (reason == RejectReason.ORDER_TOO_SMALL) {
            session.rejectTooSmall(response.templateId, response.requestIdHigh, response.requestIdLow);
        } else if (RejectMemory.isCapacity(reason)) {
            session.rejectForCapacity(reason, response.templateId, response.requestIdHigh, response.requestIdLow);
        } else if (reason == RejectReason.PASSED_OVER || reason == RejectReason.IN_DOUBT) {
            final RejectCode code = reason == RejectReason.IN_DOUBT ? RejectCode.IN_DOUBT : RejectCode.OVERLOADED;
            session.reject(code, response.templateId, response.requestIdHigh, response.requestIdLow);
        } else {
            return false;
        }
        return true;
    }

    /**
     * Rejects and removes each order below the minimum value. Returns the remaining message length, or 0 if nothing
     * remains.
     */
    private int withoutTooSmall(
            final BinarySession session, final UnsafeBuffer buffer, final int offset, final int length) {
        if (CommandGate.templateId(buffer, offset) != BatchDecoder.TEMPLATE_ID) {
            return isTooSmall(session, buffer, offset) ? 0 : length;
        }
        final int end = offset + length;
        int to = CommandGate.firstInner(offset);
        int kept = 0;
        int from = to;
        while (from < end) {
            final int innerLength = CommandGate.innerLength(buffer, from);
            if (!isTooSmall(session, buffer, from)) {
                if (to != from) {
                    buffer.putBytes(to, buffer, from, innerLength);
                }
                to += innerLength;
                kept++;
            }
            from += innerLength;
        }
        if (to == end) {
            return length;
        }
        CommandGate.count(buffer, offset, kept);
        return gate.inspect(buffer, offset, to - offset) == RejectCode.NULL_VAL ? to - offset : 0;
    }

    private boolean isTooSmall(final BinarySession session, final UnsafeBuffer buffer, final int offset) {
        if (!minNotional.refuses(buffer, offset)) {
            return false;
        }
        session.rejectTooSmall(
                CommandGate.templateId(buffer, offset),
                CommandGate.requestIdHigh(buffer, offset),
                CommandGate.requestIdLow(buffer, offset));
        return true;
    }

    private RejectCode submit(
            final BinarySession session,
            final UnsafeBuffer buffer,
            final int offset,
            final int length,
            final boolean isNumbered) {
        final int count = gate.commands();
        if (!session.admit(count)) {
            return RejectCode.RATE_LIMITED;
        }
        if (session.inFlight + count > maxInFlight) {
            return RejectCode.WINDOW_FULL;
        }
        if (!responses.take(taken, count, gate.orders() > 0)) {
            return RejectCode.OVERLOADED;
        }
        final long nowNs = System.nanoTime();
        final boolean isBatch = CommandGate.templateId(buffer, offset) == BatchDecoder.TEMPLATE_ID;
        int position = isBatch ? CommandGate.firstInner(offset) : offset;
        final int first = position;
        for (int i = 0; i < count; i++) {
            CommandGate.stamp(
                    buffer, position, session.caller.account(), session.caller.apiKeyId(), session.connectionId);
            final PendingResponse response = taken[i];
            response.session = session;
            response.requestIdHigh = CommandGate.requestIdHigh(buffer, position);
            response.requestIdLow = CommandGate.requestIdLow(buffer, position);
            response.templateId = CommandGate.templateId(buffer, position);
            response.startedNs = nowNs;
            response.isNumbered = isNumbered;
            if (isNumbered) {
                CommandGate.requestId(buffer, position, envelope.epoch(), envelope.number() + i);
            }
            position += isBatch ? CommandGate.innerLength(buffer, position) : 0;
        }
        final Admission.Refusal refusal = sender.send(
                session.caller, buffer, first, offset + length - first, gate.orders(), gate.validUntil(), taken, count);
        if (refusal == null) {
            session.inFlight += count;
            return RejectCode.NULL_VAL;
        }
        position = first;
        for (int i = 0; i < count; i++) {
            // The rejects must carry the client's own request ids.
            CommandGate.requestId(buffer, position, taken[i].requestIdHigh, taken[i].requestIdLow);
            position += CommandGate.innerLength(buffer, position);
            responses.release(taken[i]);
        }
        return switch (refusal) {
            case NOT_PERMITTED -> RejectCode.TRADE_NOT_PERMITTED;
            case RATE_LIMITED -> RejectCode.RATE_LIMITED;
            case OVERLOADED -> RejectCode.OVERLOADED;
        };
    }

    /** Rejects each command of a batch individually, because clients wait for a response per request id. */
    private void rejectAll(
            final BinarySession session,
            final UnsafeBuffer buffer,
            final int offset,
            final int length,
            final RejectCode code) {
        final boolean isBatch = CommandGate.templateId(buffer, offset) == BatchDecoder.TEMPLATE_ID;
        int position = isBatch ? CommandGate.firstInner(offset) : offset;
        while (position < offset + length) {
            session.reject(
                    code,
                    CommandGate.templateId(buffer, position),
                    CommandGate.requestIdHigh(buffer, position),
                    CommandGate.requestIdLow(buffer, position));
            position += isBatch ? CommandGate.innerLength(buffer, position) : length;
        }
    }
}
