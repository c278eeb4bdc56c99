package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.Notices;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.UtcTimestampPrecision;
import quickfix.field.BeginSeqNo;
import quickfix.field.EndSeqNo;
import quickfix.field.GapFillFlag;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;

/**
 * Serves a ResendRequest, or a Logon's NextExpectedMsgSeqNum. Messages are read from PostgreSQL in chunks, so that a
 * large range does not delay other sessions. QuickFIX/J handles a request's last chunk and advances the inbound
 * sequence number past the request. Confined to the connection's event loop.
 */
final class Resend {
    private static final int CHUNK = 200;
    private static final long NO_ROOM_MS = 20;

    private final FixVerticle port;
    private final FixSession session;
    /** Null for a Logon. */
    private final Message request;

    private final Runnable onDone;
    private final int first;
    private int next;
    private int last;

    /** {@code onDone} runs in a later task of the event loop, unless the session ends first. */
    Resend(final FixVerticle port, final FixSession session, final Message request, final Runnable onDone) {
        this.port = port;
        this.session = session;
        this.request = request;
        this.onDone = onDone;
        final int sent = session.engine().getExpectedSenderNum() - 1;
        try {
            next = Math.max(1, request.getInt(BeginSeqNo.FIELD));
            last = request.getInt(EndSeqNo.FIELD);
        } catch (final FieldNotFound | RuntimeException ex) {
            // Leave the malformed request for QuickFIX/J to reject.
            last = -1;
        }
        first = next;
        if (last == 0 || last > sent) {
            last = sent;
        }
    }

    /** Resends a range that no ResendRequest has asked for. */
    Resend(final FixVerticle port, final FixSession session, final int first, final int last, final Runnable onDone) {
        this.port = port;
        this.session = session;
        this.request = null;
        this.onDone = onDone;
        this.first = first;
        this.next = first;
        this.last = last;
    }

    /**
     * Rejects a ResendRequest whose range has no message, because QuickFIX/J would answer it with a gap fill that goes
     * backwards. Makes any other range begin at 1 or later.
     */
    static void checkRange(final Message request, final int sent) throws FieldNotFound, IncorrectTagValue {
        final int begin = Math.max(1, request.getInt(BeginSeqNo.FIELD));
        final int end = request.getInt(EndSeqNo.FIELD);
        if (begin > sent) {
            throw new IncorrectTagValue(
                    BeginSeqNo.FIELD, Integer.toString(begin), "BeginSeqNo (7): the last message was " + sent);
        }
        if (end != 0 && end < begin) {
            throw new IncorrectTagValue(
                    EndSeqNo.FIELD, Integer.toString(end), "EndSeqNo (16): must be 0, or at least BeginSeqNo (7)");
        }
        request.setInt(BeginSeqNo.FIELD, begin);
    }

    void start() {
        if (last < next) {
            session.process(request);
            session.execute(onDone);
        } else {
            next();
        }
    }

    private void next() {
        if (!session.hasRoomToResend()) {
            port.schedule(NO_ROOM_MS, () -> session.execute(this::next));
            return;
        }
        final Sessions sessions = port.sessions();
        final int end = Math.min(last, next + CHUNK - 1);
        final CompletableFuture<List<String>> chunk = sessions.messages(session.store(), next, end);
        // Ask for the expiry last, so that it covers messages that were deleted during this resend.
        final CompletableFuture<Integer> expiry =
                end == last ? sessions.lastExpiredAfter(chunk, session.store()) : chunk.thenApply(messages -> 0);
        expiry.whenComplete((lastExpired, failure) -> session.execute(() -> {
            if (failure != null) {
                session.end("your messages cannot be read right now: log on again in a moment");
            } else if (end == last) {
                finish(chunk.join(), lastExpired);
            } else {
                send(chunk.join(), end);
                next();
            }
        }));
    }

    private void finish(final List<String> messages, final int lastExpired) {
        if (request == null) {
            send(messages, last);
        } else {
            request.setInt(BeginSeqNo.FIELD, next);
            request.setInt(EndSeqNo.FIELD, last);
            session.store().load(messages);
            session.process(request);
        }
        if (lastExpired >= first) {
            // The gap fill alone would claim that nothing of importance was skipped.
            session.send(Notices.expired(lastExpired), 0);
        }
        onDone.run();
    }

    private void send(final List<String> messages, final int end) {
        for (final String text : messages) {
            try {
                final Message message = MessageUtils.parse(session.engine(), text);
                fillTo(Headers.number(message));
                final Message.Header header = message.getHeader();
                header.setString(OrigSendingTime.FIELD, header.getString(SendingTime.FIELD));
                stamp(header);
                write(message);
                next++;
            } catch (final InvalidMessage | FieldNotFound ex) {
                throw new IllegalStateException("a stored message cannot be read", ex);
            }
        }
        fillTo(end + 1);
    }

    /** Sends a gap fill in place of session-level messages, which are never resent. */
    private void fillTo(final int number) {
        if (next == number) {
            return;
        }
        final Message fill =
                session.engine().getMessageFactory().create(session.id().getBeginString(), MsgType.SEQUENCE_RESET);
        final Message.Header header = fill.getHeader();
        header.setString(SenderCompID.FIELD, session.id().getSenderCompID());
        header.setString(TargetCompID.FIELD, session.id().getTargetCompID());
        header.setInt(MsgSeqNum.FIELD, next);
        stamp(header);
        header.setUtcTimeStamp(OrigSendingTime.FIELD, now(), UtcTimestampPrecision.MICROS);
        fill.setBoolean(GapFillFlag.FIELD, true);
        fill.setInt(NewSeqNo.FIELD, number);
        write(fill);
        next = number;
    }

    private void write(final Message message) {
        session.outbox().add(message.toString(), session.store().last());
    }

    private static void stamp(final Message.Header header) {
        header.setBoolean(PossDupFlag.FIELD, true);
        header.setUtcTimeStamp(SendingTime.FIELD, now(), UtcTimestampPrecision.MICROS);
    }

    private static LocalDateTime now() {
        return LocalDateTime.now(ZoneOffset.UTC);
    }
}
