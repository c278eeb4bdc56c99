package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.BusinessRejects;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.field.BusinessRejectReason;
import quickfix.field.MsgType;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;

/**
 * Passes a connection's messages to its session, in order and within the rate limit. Confined to the connection's event
 * loop.
 */
final class SessionInput {
    private static final Logger LOGGER = LoggerFactory.getLogger(SessionInput.class);
    private static final String TOO_FAST = "more than " + MessageLimit.PER_SECOND + " messages a second";

    /** Maximum size of a gap in inbound sequence numbers. */
    private static final int MAX_AHEAD = 10_000;

    /** How long an order at the gate may delay cancel on disconnect. A healthy database commits much sooner. */
    private static final long MAX_DISCONNECT_DELAY_MS = 250;

    private final FixVerticle port;
    private final FixSession session;
    private final Inbox inbox;
    private final OrderGate gate;
    private final MessageLimit limit;
    private Flow flow = Flow.FLOWING;

    /** The request that is being processed although it exceeds the rate limit, or null. */
    private Message excess;

    private enum Flow {
        FLOWING,
        /** A ResendRequest is being served. */
        RESENDING,
        /** An order waits at the {@link OrderGate}. */
        GATED,
        /** An order waits at the gate, and the client has disconnected. The session ends with that wait. */
        GATED_AND_DISCONNECTED
    }

    SessionInput(final FixVerticle port, final FixSession session, final Inbox inbox, final OrderGate gate) {
        this.port = port;
        this.session = session;
        this.inbox = inbox;
        this.gate = gate;
        this.limit = new MessageLimit(port.sessions().clock());
    }

    /** Handles the waiting messages until one of them has to wait. */
    void drain() {
        drain(session.key().purpose() == FixPurpose.ORDERS);
    }

    /** Resends a range of messages before any input is handled. */
    void resend(final int first, final int last, final Runnable onDone) {
        flow = Flow.RESENDING;
        new Resend(port, session, first, last, () -> {
                    onDone.run();
                    onResent();
                })
                .start();
    }

    /** Continues with the waiting messages if the wait at the gate is over. */
    void pollGate() {
        if (!gate.poll(inbox.mayHaveCancel())) {
            return;
        }
        final boolean isDisconnected = flow == Flow.GATED_AND_DISCONNECTED;
        flow = Flow.FLOWING;
        // The probe's result applies to every message that has waited for it.
        drain(false);
        if (isDisconnected) {
            session.end(null);
        }
    }

    void onDisconnected() {
        if (flow != Flow.GATED) {
            session.end(null);
            return;
        }
        // Messages that wait at the gate were received before the close, and may include cancels and a Logout.
        flow = Flow.GATED_AND_DISCONNECTED;
        if (FixValues.isYes(session.logon(), Tags.CANCEL_ON_DISCONNECT)) {
            port.schedule(MAX_DISCONNECT_DELAY_MS, () -> {
                gate.stopWaiting();
                pollGate();
            });
        }
    }

    /** Empties the inbox of a session that has ended, and executes the cancels in it. */
    void executeCancels() {
        while (!inbox.isEmpty()) {
            final Inbox.Frame frame = inbox.remove();
            if (frame.isCancel() && limit.count(frame.type()) != MessageLimit.Verdict.DROP) {
                final Message cancel = parse(frame);
                if (cancel != null) {
                    session.executeOutOfSequence(cancel);
                }
            }
        }
    }

    /** Rejects a request if it exceeds the rate limit, and returns whether it did. */
    boolean rejectIfTooFast(final Message request) {
        // A repeated request may have been executed already, so a reject could mislead.
        if (request != excess
                || FixValues.isYes(request.getHeader(), PossDupFlag.FIELD)
                || FixValues.isYes(request.getHeader(), PossResend.FIELD)) {
            return false;
        }
        session.send(BusinessRejects.of(Headers.number(request), request, BusinessRejectReason.OTHER, TOO_FAST), 0);
        return true;
    }

    private void drain(final boolean isGated) {
        while (flow == Flow.FLOWING && session.isOpen() && !inbox.isEmpty()) {
            if (isGated && gate.holds(inbox.first().type())) {
                flow = Flow.GATED;
            } else {
                onFrame(inbox.remove());
            }
        }
        session.outbox().release();
    }

    private void onFrame(final Inbox.Frame frame) {
        final Message message = parse(frame);
        if (message == null) {
            return;
        }
        final long lagMs = session.clock().onMessage(message, System.currentTimeMillis());
        final MessageLimit.Verdict verdict = limit.count(frame.type());
        if (limit.isExceeded() && session.engine().isEnabled()) {
            session.leave(TOO_FAST);
        }
        if (verdict == MessageLimit.Verdict.DROP || !session.isOpen()) {
            return;
        }
        if (verdict == MessageLimit.Verdict.REFUSE) {
            refuse(message, frame.type());
        } else if (frame.isCancel() && lagMs > ClientClock.MAX_LAG_MS) {
            // QuickFIX/J would reject it, and then log the client out.
            session.executeOutOfSequence(message);
            session.end("the SendingTime (52) of a cancel is more than two minutes ago: log on again");
        } else {
            accept(message, frame.type());
        }
    }

    private void accept(final Message message, final String type) {
        if (Headers.number(message) > session.engine().getExpectedTargetNum() + MAX_AHEAD) {
            session.leave("more than " + MAX_AHEAD
                    + " messages are missing: send them, or log on with ResetSeqNumFlag (141)");
        } else if (session.key().purpose().isPersistent() && MsgType.RESEND_REQUEST.equals(type)) {
            flow = Flow.RESENDING;
            new Resend(port, session, message, this::onResent).start();
        } else {
            session.process(message);
        }
    }

    private void onResent() {
        flow = Flow.FLOWING;
        drain();
    }

    /**
     * Refuses a message that exceeds the rate limit. In an order session, its sequence number still counts, so that the
     * cancels behind it are in sequence.
     */
    private void refuse(final Message message, final String type) {
        if (session.key().purpose() == FixPurpose.ORDERS && !MsgType.RESEND_REQUEST.equals(type)) {
            excess = message;
            session.process(message);
            excess = null;
        }
    }

    /** Returns null for a garbled message. The resulting sequence gap triggers a resend. */
    private Message parse(final Inbox.Frame frame) {
        try {
            return MessageUtils.parse(session.engine(), session.filter().apply(frame.text()));
        } catch (final InvalidMessage | RuntimeException ex) {
            LOGGER.debug("event=fix_garbled session={} reason={}", session.key(), ex.toString());
            return null;
        }
    }
}
