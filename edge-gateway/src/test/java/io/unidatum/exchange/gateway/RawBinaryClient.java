package io.unidatum.exchange.gateway;

import io.unidatum.exchange.protocol.SessionSignature;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.session.ChallengeDecoder;
import io.unidatum.exchange.sbe.session.HeartbeatDecoder;
import io.unidatum.exchange.sbe.session.LogonEncoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.NumberedEncoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import org.agrona.concurrent.UnsafeBuffer;

/** A low-level client of the binary protocol that can also send invalid frames. */
public final class RawBinaryClient implements Closeable {
    private static final int HEADERS = SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;

    private final Socket socket;
    private final DataInputStream in;
    private final byte[] nonce = new byte[SessionSignature.LENGTH];

    /** A received message, which starts at offset 0 of the buffer. */
    public record Message(int templateId, UnsafeBuffer buffer) {}

    public RawBinaryClient(final int port) throws IOException {
        socket = new Socket("127.0.0.1", port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(30_000);
        in = new DataInputStream(socket.getInputStream());
        final Message challenge = next();
        challenge
                .buffer()
                .getBytes(MessageHeaderDecoder.ENCODED_LENGTH + ChallengeDecoder.serverNonceEncodingOffset(), nonce);
    }

    /**
     * Encodes a Logon for this connection, signed with the secret. If the secret is null, the Logon is for a test
     * account.
     */
    public byte[] logon(final long apiKeyId, final byte[] secret, final long account) {
        final byte[] frame = new byte[HEADERS + LogonEncoder.BLOCK_LENGTH];
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        SimpleOpenFraming.put(buffer, 0, frame.length);
        new LogonEncoder()
                .wrapAndApplyHeader(buffer, SimpleOpenFraming.HEADER_LENGTH, new MessageHeaderEncoder())
                .apiKeyId(apiKeyId)
                .account(account)
                .eventsAfter(-1)
                .connectionId(0)
                .gracePeriodNs(0)
                .heartbeatIntervalMs(60_000)
                .cancelOnDisconnect(BooleanType.FALSE);
        if (secret != null) {
            buffer.putBytes(
                    HEADERS + LogonEncoder.signatureEncodingOffset(),
                    SessionSignature.ofLogon(secret, nonce, buffer, HEADERS));
        }
        return frame;
    }

    public RawBinaryClient write(final byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            return this;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Wraps a message in a frame. */
    public static byte[] framed(final UnsafeBuffer message, final int length) {
        final byte[] frame = new byte[SimpleOpenFraming.HEADER_LENGTH + length];
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        SimpleOpenFraming.put(buffer, 0, frame.length);
        buffer.putBytes(SimpleOpenFraming.HEADER_LENGTH, message, 0, length);
        return frame;
    }

    /** Wraps a message in a Numbered message and a frame. */
    public static byte[] numbered(final long epoch, final long number, final UnsafeBuffer message) {
        final int inner = MessageHeaderEncoder.ENCODED_LENGTH + NumberedEncoder.BLOCK_LENGTH;
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[inner + message.capacity()]);
        new NumberedEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .epoch(epoch)
                .number(number);
        buffer.putBytes(inner, message, 0, message.capacity());
        return framed(buffer, buffer.capacity());
    }

    /** Expects a CommandOutcome. */
    public CommandOutcomeDecoder outcome() {
        final Message message = next();
        if (message == null || message.templateId() != CommandOutcomeDecoder.TEMPLATE_ID) {
            throw new AssertionError("no CommandOutcome but " + code(message));
        }
        return new CommandOutcomeDecoder().wrapAndApplyHeader(message.buffer(), 0, new MessageHeaderDecoder());
    }

    /** Returns the next message other than a heartbeat, or null if the connection was closed. */
    public Message next() {
        Message message;
        do {
            message = nextOrHeartbeat();
        } while (message != null && message.templateId() == HeartbeatDecoder.TEMPLATE_ID);
        return message;
    }

    /** Returns the next message, or null if the connection was closed. */
    public Message nextOrHeartbeat() {
        try {
            final int length = in.readInt() - SimpleOpenFraming.HEADER_LENGTH;
            final int type = in.readUnsignedShort();
            if (type != SimpleOpenFraming.SBE_LITTLE_ENDIAN) {
                throw new IllegalStateException("encoding type " + type);
            }
            final byte[] bytes = new byte[length];
            in.readFully(bytes);
            final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
            return new Message(new MessageHeaderDecoder().wrap(buffer, 0).templateId(), buffer);
        } catch (final EOFException | SocketException ex) {
            return null;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Expects a Reject, and returns its code. */
    public RejectCode reject() {
        return code(next());
    }

    /** Returns the code of a Reject, and fails for any other message. */
    public static RejectCode code(final Message message) {
        if (message == null || message.templateId() != RejectDecoder.TEMPLATE_ID) {
            throw new AssertionError("no Reject but " + message);
        }
        return new RejectDecoder()
                .wrapAndApplyHeader(message.buffer(), 0, new MessageHeaderDecoder())
                .code();
    }

    /** Expects a Reject, then a Logout, then the end of the connection; returns the code of the Reject. */
    public RejectCode fatalReject() {
        final RejectCode code = reject();
        final Message logout = next();
        if (logout == null || logout.templateId() != LogoutDecoder.TEMPLATE_ID || next() != null) {
            throw new AssertionError("no Logout and end but " + logout);
        }
        return code;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
