package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.SessionSignature;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.session.ChallengeDecoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.LogonEncoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import org.agrona.concurrent.UnsafeBuffer;

/** Logs on over a new connection. */
final class Handshake {
    private static final int BLOCK = SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;

    /** The session schema of release 0.6.0. The client relies on all its messages and fields. */
    static final int MIN_SCHEMA_VERSION = 4;

    private final BinaryClientContext ctx;
    private final SecureRandom random = new SecureRandom();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    private boolean isInDoubt;

    Handshake(final BinaryClientContext ctx) {
        this.ctx = ctx;
    }

    /**
     * Performs the logon handshake.
     *
     * @param connectionId the logical connection to resume, or 0 for a new one.
     * @param fencingToken the token of an earlier logon, or 0 to take the logical connection over.
     * @param eventsAfter the sequence after which private events should start.
     * @return the gateway's response, valid until the next frame is read.
     * @throws IOException with the reason, if the logon is rejected.
     */
    LogonAcceptedDecoder logOn(
            final Wire wire, final long connectionId, final long fencingToken, final long eventsAfter)
            throws IOException {
        isInDoubt = false;
        expect(wire, ChallengeDecoder.TEMPLATE_ID, "Challenge");
        final ChallengeDecoder challenge = new ChallengeDecoder().wrapAndApplyHeader(wire.message(), 0, header);
        if (challenge.protocolVersion() != ProtocolLimits.BINARY_PROTOCOL_VERSION) {
            throw new IOException("the gateway uses version " + challenge.protocolVersion() + " of the protocol");
        }
        final byte[] serverNonce =
                bytes(wire.message(), challenge.offset() + ChallengeDecoder.serverNonceEncodingOffset());
        final byte[] clientNonce = new byte[SessionSignature.LENGTH];
        random.nextBytes(clientNonce);
        final byte[] logon = logon(connectionId, fencingToken, eventsAfter, clientNonce, serverNonce);
        isInDoubt = true;
        wire.write(logon, logon.length);

        expect(wire, LogonAcceptedDecoder.TEMPLATE_ID, "LogonAccepted");
        isInDoubt = false;
        final LogonAcceptedDecoder accepted = new LogonAcceptedDecoder().wrapAndApplyHeader(wire.message(), 0, header);
        if (accepted.actingVersion() < MIN_SCHEMA_VERSION) {
            throw new IOException("the gateway is older than release 0.6.0: use the client of its release");
        }
        if (ctx.apiKeyId() != 0) {
            final byte[] proof = bytes(wire.message(), accepted.offset() + LogonAcceptedDecoder.proofEncodingOffset());
            if (!MessageDigest.isEqual(proof, SessionSignature.ofAcceptance(ctx.secret(), clientNonce, serverNonce))) {
                throw new IOException("the server does not know the API key's secret: it is not the exchange");
            }
        }
        return accepted;
    }

    /** Whether the last logon has failed in such a way that its gateway may yet open the logical connection. */
    boolean isInDoubt() {
        return isInDoubt;
    }

    private byte[] logon(
            final long connectionId,
            final long fencingToken,
            final long eventsAfter,
            final byte[] clientNonce,
            final byte[] serverNonce) {
        final byte[] frame = new byte[BLOCK + LogonEncoder.BLOCK_LENGTH];
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        SimpleOpenFraming.put(buffer, 0, frame.length);
        new LogonEncoder()
                .wrapAndApplyHeader(buffer, SimpleOpenFraming.HEADER_LENGTH, new MessageHeaderEncoder())
                .apiKeyId(ctx.apiKeyId())
                .account(ctx.testAccount())
                .eventsAfter(eventsAfter)
                .connectionId(connectionId)
                .fencingToken(fencingToken)
                .gracePeriodNs(ctx.gracePeriodNs())
                .heartbeatIntervalMs(ctx.heartbeatIntervalMs())
                .cancelOnDisconnect(ctx.cancelOnDisconnect() ? BooleanType.TRUE : BooleanType.FALSE);
        buffer.putBytes(BLOCK + LogonEncoder.clientNonceEncodingOffset(), clientNonce);
        if (ctx.apiKeyId() != 0) {
            buffer.putBytes(
                    BLOCK + LogonEncoder.signatureEncodingOffset(),
                    SessionSignature.ofLogon(ctx.secret(), serverNonce, buffer, BLOCK));
        }
        return frame;
    }

    private void expect(final Wire wire, final int templateId, final String name) throws IOException {
        final int length = wire.read();
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            throw new IOException("expected " + name + ", received an empty frame");
        }
        header.wrap(wire.message(), 0);
        final int needed = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        if (header.schemaId() != LogonEncoder.SCHEMA_ID || length < needed) {
            throw new IOException("expected " + name + ", received an invalid message");
        }
        if (header.templateId() == templateId) {
            return;
        }
        if (header.templateId() == RejectDecoder.TEMPLATE_ID) {
            final RejectDecoder reject = new RejectDecoder().wrapAndApplyHeader(wire.message(), 0, header);
            isInDoubt &= reject.code() == RejectCode.CONNECTION_REFUSED || reject.code() == RejectCode.LOGON_TIMEOUT;
            throw new IOException("logon refused: " + reject.code() + ": " + reject.text());
        }
        if (header.templateId() == LogoutDecoder.TEMPLATE_ID) {
            isInDoubt = false;
            throw new LoggedOutException(new LogoutDecoder().wrapAndApplyHeader(wire.message(), 0, header));
        }
        throw new IOException("expected " + name + ", received template " + header.templateId());
    }

    private static byte[] bytes(final UnsafeBuffer buffer, final int offset) {
        final byte[] bytes = new byte[SessionSignature.LENGTH];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
