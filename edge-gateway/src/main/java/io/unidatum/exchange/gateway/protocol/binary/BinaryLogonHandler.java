package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.connection.ConnectionHandle;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.session.LogonDecoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Handles logon and logout: checks credentials, opens the logical connection and starts the private event stream. Runs
 * on the binary port's event loop; operations on logical connections are handed to their own loop.
 */
final class BinaryLogonHandler {
    /** The block of a Logon in the first version of the schema. */
    private static final int MIN_BLOCK_LENGTH = LogonDecoder.fencingTokenEncodingOffset();

    private final BinaryLogonCheck check;
    private final BinaryVerticle.Parts parts;
    private final EventStreams streams;
    private final BinaryVerticle server;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LogonDecoder logon = new LogonDecoder();

    BinaryLogonHandler(final BinaryVerticle server, final BinaryVerticle.Parts parts, final EventStreams streams) {
        this.server = server;
        this.parts = parts;
        this.streams = streams;
        this.check = new BinaryLogonCheck(parts.keys(), parts.testAccounts());
    }

    /** Handles the client's first message; returns false if the session has ended because of it. */
    boolean onLogon(final BinarySession session, final DirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset);
        if (header.schemaId() != LogonDecoder.SCHEMA_ID || header.templateId() != LogonDecoder.TEMPLATE_ID) {
            session.refuse(RejectCode.NOT_LOGGED_ON, header.templateId());
            return false;
        }
        if (header.blockLength() < MIN_BLOCK_LENGTH
                || length != MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()) {
            session.refuse(RejectCode.BAD_MESSAGE, header.templateId());
            return false;
        }
        logon.wrapAndApplyHeader(buffer, offset, header);
        // A client that leaves a stale gateway must not take its logical connection to another stale one.
        if (server.hasLostCluster(false) || !parts.keys().isComplete()) {
            session.refuse(RejectCode.UNAVAILABLE_YET, header.templateId());
            return false;
        }
        if (logon.eventsAfter() >= 0 && server.hasLostCluster(true)) {
            session.end(LogoutReason.EVENTS_UNAVAILABLE, "events are late here: log on elsewhere, or without events");
            return false;
        }
        final BinaryLogonCheck.Result result = check.check(logon, session.serverNonce, session.address());
        final RejectCode code = result.code() != RejectCode.NULL_VAL
                ? result.code()
                : server.admit(session, result.caller().account()) ? RejectCode.NULL_VAL : RejectCode.TOO_MANY_SESSIONS;
        if (code != RejectCode.NULL_VAL) {
            session.refuse(code, header.templateId());
            return false;
        }
        session.caller = result.caller();
        session.schemaVersion = header.version();
        session.heartbeatMs = (int) logon.heartbeatIntervalMs();
        session.eventsAfter = logon.eventsAfter();
        session.state(BinarySession.State.LOGGING_ON);
        server.onCaller(session);
        if (logon.cancelOnDisconnect() == BooleanType.TRUE) {
            open(session, logon.connectionId(), logon.gracePeriodNs(), result.proof());
        } else {
            accept(session, false, result.proof());
        }
        return true;
    }

    /** Handles a client's Logout. With a logical connection, the response waits for the cluster to close it. */
    void onLogout(final BinarySession session) {
        session.state(BinarySession.State.LOGGING_OUT);
        if (session.hold == null) {
            session.end(LogoutReason.CLIENT, "");
        } else {
            session.hold.logOut(
                    error -> server.onLoop(() -> session.end(LogoutReason.CLIENT, error == null ? "" : error.code())));
        }
    }

    private void open(final BinarySession session, final long wantedId, final long gracePeriodNs, final byte[] proof) {
        session.hold = new ConnectionHandle(
                parts.connections(),
                parts.connectionsLoop(),
                error -> server.onLoop(
                        () -> session.end(LogoutReason.SUPERSEDED, "another session has taken over this connection")));
        session.connectionId = session.hold.open(
                session.caller,
                wantedId,
                gracePeriodNs,
                fencingToken() != 0 ? fencingToken() : tokenOfTakeover(session),
                (error, resumed) -> server.onLoop(() -> onOpened(session, error, resumed, proof)));
    }

    private long tokenOfTakeover(final BinarySession session) {
        return parts.connections().tokenOfTakeover(session.channel.inputAge().onInput(), session.connectedNs);
    }

    /** Returns the token of the Logon that is being handled, or 0 if it has none. */
    private long fencingToken() {
        final boolean isPresent = header.version() >= LogonDecoder.fencingTokenSinceVersion()
                && header.blockLength() >= MIN_BLOCK_LENGTH + LogonDecoder.fencingTokenEncodingLength();
        return isPresent ? logon.fencingToken() : 0;
    }

    private void onOpened(
            final BinarySession session, final ApiError error, final boolean resumed, final byte[] proof) {
        if (session.state() != BinarySession.State.LOGGING_ON) {
            return;
        }
        if (error != null) {
            session.refuse(RejectCode.CONNECTION_REFUSED, LogonDecoder.TEMPLATE_ID, error.code());
        } else {
            accept(session, resumed, proof);
        }
    }

    private void accept(final BinarySession session, final boolean resumed, final byte[] proof) {
        session.state(BinarySession.State.ACTIVE);
        final long nowNs = System.nanoTime();
        session.nextHeartbeatNs = nowNs + TimeUnit.MILLISECONDS.toNanos(session.heartbeatMs);
        server.accepted(session, resumed, proof);
        if (session.eventsAfter >= 0) {
            streams.begin(session);
        }
    }
}
