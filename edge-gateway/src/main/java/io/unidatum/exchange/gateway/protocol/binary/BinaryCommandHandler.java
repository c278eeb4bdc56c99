package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.orders.AdmissionResult;
import io.unidatum.exchange.gateway.core.orders.CommandSender;
import io.unidatum.exchange.gateway.core.orders.LevelResults;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.protocol.QuoteSummary;
import io.unidatum.exchange.protocol.RejectMemory;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.NumberedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Validates the commands of logged-on sessions, stamps them with the caller's identity, submits them and sends back the
 * outcomes. Confined to the binary port's event loop.
 */
final class BinaryCommandHandler {
    private final BinaryVerticle server;
    private final CommandSender sender;
    private final ReadModel readModel;
    private final ResponseQueue responses;
    private final BinaryCounters counters;
    private final int maxInFlight;
    private final CommandGate gate = new CommandGate();
    private final NumberedEnvelope envelope = new NumberedEnvelope();
    private final ReportedQuote.Reader quotes = new ReportedQuote.Reader();
    private final PendingResponse[] taken = new PendingResponse[CommandRules.MAX_BATCH_COMMANDS];
    private final Consumer<PendingResponse> onResponse = this::onResponse;
    private long drainedNs;
    private long promisedAccount;
    private long promisedSequence;

    BinaryCommandHandler(
            final BinaryVerticle server,
            final BinaryVerticle.Parts parts,
            final ResponseQueue responses,
            final BinaryCounters counters,
            final int maxInFlight) {
        this.server = server;
        this.sender = parts.sender();

        this.readModel = parts.core().readModel();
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

    /** Queues the completed responses for their sessions, which must be flushed afterwards. */
    void drainResponses() {
        drainedNs = System.nanoTime();
        responses.drain(onResponse);
        publishPromise();
    }

    private void onResponse(final PendingResponse response) {
        final BinarySession session = response.session;
        session.inFlight--;
        if (response.failure == null) {
            final CommandOutcomeDecoder outcome = response.outcome();
            final RejectReason reason = outcome.rejectReason();
            counters.onOutcome(reason, drainedNs - response.startedNs);
            if (!response.isNumbered && sendAsReject(response, reason)) {
                return;
            }
            session.send(response.frame, 0, PendingResponse.FRAME_LENGTH);
            promise(outcome.account(), outcome.lastSequence());
            // A reused request id or number gets the outcome of the first command, whatever its kind.
            if (response.quote != null
                    && reason == RejectReason.NONE
                    && outcome.commandTemplateId() == MassQuoteDecoder.TEMPLATE_ID) {
                reportLevels(response);
            }
            return;
        }
        final RejectCode code =
                switch (response.failure) {
                    case UNAVAILABLE -> RejectCode.UNAVAILABLE;
                    case BACK_PRESSURED -> RejectCode.OVERLOADED;
                    case IN_DOUBT -> RejectCode.IN_DOUBT;
                };
        response.reject(code, RejectTexts.of(code));
    }

    /** Coalesces an account's consecutive outcomes, and passes only their highest sequence to the read model. */
    private void promise(final long account, final long sequence) {
        if (account != promisedAccount) {
            publishPromise();
            promisedAccount = account;
        }
        promisedSequence = Math.max(promisedSequence, sequence);
    }

    private void publishPromise() {
        if (promisedSequence != 0) {
            readModel.expect(promisedAccount, promisedSequence);
            promisedSequence = 0;
        }
    }

    private void reportLevels(final PendingResponse response) {
        // The response returns to its pool before the results may be known.
        final BinarySession session = response.session;
        final long requestIdHigh = response.requestIdHigh;
        final long requestIdLow = response.requestIdLow;
        final int instrumentId = response.quote.instrumentId();
        final CompletableFuture<LevelResults> found = LevelResults.of(
                readModel,
                session.caller.account(),
                instrumentId,
                response.quote.levels(),
                QuoteSummary.of(response.outcome()));
        final Consumer<LevelResults> send = results -> {
            session.quoteResultsDue--;
            session.sendEncoded(server.messages().quoteResults(requestIdHigh, requestIdLow, instrumentId, results));
        };
        session.quoteResultsDue++;
        if (found.isDone()) {
            send.accept(found.join());
        } else {
            found.thenAccept(results -> server.onLoop(() -> send.accept(results)));
        }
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
        final RejectCode invalid =
                isNumbered ? envelope.check(CommandGate.templateId(buffer, offset)) : RejectCode.NULL_VAL;
        final RejectCode refused =
                invalid == RejectCode.NULL_VAL ? submit(session, buffer, offset, length, isNumbered) : invalid;
        if (refused != RejectCode.NULL_VAL) {
            rejectAll(session, buffer, offset, length, refused);
        }
        return true;
    }

    /**
     * Sends a session-level Reject in place of an outcome whose reason older clients cannot decode. Returns false if
     * every client knows the reason.
     */
    private static boolean sendAsReject(final PendingResponse response, final RejectReason reason) {
        if (reason == RejectReason.ORDER_TOO_SMALL) {
            response.reject(RejectCode.COMMAND_NOT_ALLOWED, RejectTexts.ORDER_TOO_SMALL);
        } else if (RejectMemory.isCapacity(reason)) {
            response.reject(RejectCode.OVERLOADED, RejectTexts.ofCapacity(reason));
        } else if (reason == RejectReason.PASSED_OVER || reason == RejectReason.IN_DOUBT) {
            final RejectCode code = reason == RejectReason.IN_DOUBT ? RejectCode.IN_DOUBT : RejectCode.OVERLOADED;
            response.reject(code, RejectTexts.of(code));
        } else {
            return false;
        }
        return true;
    }

    private RejectCode submit(
            final BinarySession session,
            final UnsafeBuffer buffer,
            final int offset,
            final int length,
            final boolean isNumbered) {
        final int count = gate.commands();
        final boolean reducesRisk = gate.reducesRisk();
        if (!session.admit(count, reducesRisk)) {
            return RejectCode.RATE_LIMITED;
        }
        if (isWindowFull(session, count, reducesRisk)) {
            return RejectCode.WINDOW_FULL;
        }
        final boolean isPortFull = !reducesRisk && responses.isFull(count);
        final boolean mayExceed = reducesRisk || isPortFull && sender.hasReserveFor(session.caller.account(), count);
        if (!responses.take(taken, count, mayExceed)) {
            return RejectCode.OVERLOADED;
        }
        final boolean isBatch = CommandGate.templateId(buffer, offset) == BatchDecoder.TEMPLATE_ID;
        int position = isBatch ? CommandGate.firstInner(offset) : offset;
        final int first = position;
        for (int i = 0; i < count; i++) {
            CommandGate.stamp(
                    buffer, position, session.caller.account(), session.caller.apiKeyId(), session.connectionId);
            session.latestDeadlineNs = sender.deadlines().keepInOrder(buffer, position, session.latestDeadlineNs);
            final PendingResponse response = taken[i];
            response.session = session;
            response.requestIdHigh = CommandGate.requestIdHigh(buffer, position);
            response.requestIdLow = CommandGate.requestIdLow(buffer, position);
            response.templateId = CommandGate.templateId(buffer, position);
            response.startedNs = session.lastReadNs;
            response.quote = quotes.read(buffer, position);
            response.isNumbered = isNumbered;
            if (isNumbered) {
                CommandGate.requestId(buffer, position, envelope.epoch(), envelope.number() + i);
            }
            position += isBatch ? CommandGate.innerLength(buffer, position) : 0;
        }
        final AdmissionResult admission = sender.send(
                session.caller,
                buffer,
                first,
                offset + length - first,
                gate.orders(),
                gate.validUntil(),
                taken,
                count,
                isPortFull);
        if (admission == AdmissionResult.ADMITTED) {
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
        return switch (admission) {
            case NOT_PERMITTED -> RejectCode.TRADE_NOT_PERMITTED;
            case WINDOW_FULL -> RejectCode.OVERLOADED;
            default -> RejectCode.RATE_LIMITED;
        };
    }

    private boolean isWindowFull(final BinarySession session, final int count, final boolean reducesRisk) {
        return reducesRisk
                ? session.inFlight + count > 2 * maxInFlight
                : session.inFlight + count > maxInFlight || session.quoteResultsDue > maxInFlight;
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
