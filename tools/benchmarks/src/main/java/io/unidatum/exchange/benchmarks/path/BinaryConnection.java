package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SessionSignature;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.OpenSenderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.ChallengeDecoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.LogonEncoder;
import io.unidatum.exchange.sbe.session.NumberedEncoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.sbe.session.RejectDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A session on the binary port. Unlike the client library, it has no threads of its own and keeps no
 * copies for retries, which would take CPU time from the exchange under test. It numbers its commands if
 * the exchange allows that.
 */
final class BinaryConnection implements Poller.Reader {
    private static final int BUFFER_LENGTH = 64 * 1024;
    /** It sends no heartbeats, so it may be silent for three times this long. */
    private static final int HEARTBEAT_INTERVAL_MS = 60_000;

    private static final long WRITE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    /** The first version of the session schema that has numbered commands. */
    private static final int NUMBERED_VERSION = 2;

    /** More than the orders that a session has in flight. */
    private static final int SENDER_WINDOW = 256;

    private static final int MAX_OPEN_SENDER_LENGTH = 256;
    private static final int NUMBERED_LENGTH =
            SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + NumberedEncoder.BLOCK_LENGTH;

    private final ByteBuffer input = ByteBuffer.allocateDirect(BUFFER_LENGTH);
    private final UnsafeBuffer frames = new UnsafeBuffer(input);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();
    private final RejectDecoder reject = new RejectDecoder();
    private final ByteBuffer output = ByteBuffer.allocateDirect(BUFFER_LENGTH);
    private final UnsafeBuffer outputFrame = new UnsafeBuffer(output);
    private final NumberedEncoder numbered = new NumberedEncoder()
            .wrapAndApplyHeader(outputFrame, SimpleOpenFraming.HEADER_LENGTH, new MessageHeaderEncoder());
    private final SocketChannel channel;
    private final ApiKey key;
    private final Listener listener;
    private long epoch;
    private long nextNumber = 1;
    private volatile boolean isLoggedOn;

    BinaryConnection(final Poller poller, final int port, final ApiKey key, final Listener listener)
            throws IOException {
        this.key = key;
        this.listener = listener;
        channel = poller.connect(port, this);
    }

    boolean isLoggedOn() {
        return isLoggedOn;
    }

    /** Call once the session is logged on. */
    boolean isNumbered() {
        return epoch != 0;
    }

    /** Sends a frame with one command or a batch. Calls must not be concurrent. */
    void send(final ByteBuffer frame, final int commands) {
        if (!isNumbered()) {
            write(frame);
            return;
        }
        output.clear().position(NUMBERED_LENGTH).put(frame.position(SimpleOpenFraming.HEADER_LENGTH));
        SimpleOpenFraming.put(outputFrame, 0, output.position());
        numbered.epoch(epoch).number(nextNumber);
        nextNumber += commands;
        write(output.flip());
    }

    private void write(final ByteBuffer frame) {
        final long startNs = System.nanoTime();
        try {
            while (frame.hasRemaining()) {
                if (channel.write(frame) == 0 && System.nanoTime() - startNs > WRITE_TIMEOUT_NS) {
                    throw new IOException("the gateway does not read");
                }
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void onReadable() throws IOException {
        if (channel.read(input) < 0) {
            throw new IOException("the gateway closed a binary session");
        }
        int offset = 0;
        while (input.position() - offset >= SimpleOpenFraming.HEADER_LENGTH) {
            final int length = SimpleOpenFraming.frameLength(frames, offset);
            if (length <= SimpleOpenFraming.HEADER_LENGTH || length > BUFFER_LENGTH) {
                throw new IOException("invalid frame length: " + length);
            }
            if (length > input.position() - offset) {
                break;
            }
            onMessage(offset + SimpleOpenFraming.HEADER_LENGTH);
            offset += length;
        }
        input.flip().position(offset).compact();
    }

    private void onMessage(final int offset) throws IOException {
        header.wrap(frames, offset);
        if (is(CommandOutcomeDecoder.SCHEMA_ID, CommandOutcomeDecoder.TEMPLATE_ID)) {
            outcome.wrapAndApplyHeader(frames, offset, header);
            final RejectReason reason = outcome.rejectReason();
            if (!isLoggedOn) {
                onSenderResponse(reason == RejectReason.NONE ? outcome.orderId() : 0);
                return;
            }
            listener.onResponse(
                    outcome.requestIdHigh(), reason == RejectReason.NONE, reason == RejectReason.OVERLOADED);
        } else if (is(RejectDecoder.SCHEMA_ID, RejectDecoder.TEMPLATE_ID)) {
            reject.wrapAndApplyHeader(frames, offset, header);
            if (reject.templateId() == OpenSenderEncoder.TEMPLATE_ID) {
                onSenderResponse(0);
                return;
            }
            if (reject.templateId() != NewOrderEncoder.TEMPLATE_ID) {
                throw new IOException(reject.code() + ": " + reject.text());
            }
            listener.onResponse(reject.requestIdHigh(), false, reject.code() == RejectCode.OVERLOADED);
        } else if (is(ChallengeDecoder.SCHEMA_ID, ChallengeDecoder.TEMPLATE_ID)) {
            write(logon(new ChallengeDecoder().wrapAndApplyHeader(frames, offset, header)));
        } else if (is(LogonAcceptedDecoder.SCHEMA_ID, LogonAcceptedDecoder.TEMPLATE_ID)) {
            if (header.version() >= NUMBERED_VERSION) {
                write(openSender());
            } else {
                isLoggedOn = true;
            }
        }
    }

    /** The epoch is 0 if the exchange gives none, and the session then uses request ids. */
    private void onSenderResponse(final long newEpoch) {
        epoch = newEpoch;
        isLoggedOn = true;
    }

    private static ByteBuffer openSender() {
        final ByteBuffer frame = ByteBuffer.allocate(MAX_OPEN_SENDER_LENGTH);
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final CommandEncoder command = new CommandEncoder(buffer, SimpleOpenFraming.HEADER_LENGTH);
        command.newRequestId().validUntil(OrderBatch.validUntil()).openSender().window(SENDER_WINDOW);
        frame.limit(command.offset() + command.length());
        SimpleOpenFraming.put(buffer, 0, frame.limit());
        return frame;
    }

    private boolean is(final int schemaId, final int templateId) {
        return header.schemaId() == schemaId && header.templateId() == templateId;
    }

    private ByteBuffer logon(final ChallengeDecoder challenge) {
        final ByteBuffer frame = ByteBuffer.allocate(
                SimpleOpenFraming.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH);
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        SimpleOpenFraming.put(buffer, 0, frame.capacity());
        final LogonEncoder logon = new LogonEncoder()
                .wrapAndApplyHeader(buffer, SimpleOpenFraming.HEADER_LENGTH, new MessageHeaderEncoder())
                .apiKeyId(Long.parseLong(key.id()))
                .eventsAfter(-1)
                .heartbeatIntervalMs(HEARTBEAT_INTERVAL_MS)
                .cancelOnDisconnect(BooleanType.FALSE);

        final byte[] serverNonce = new byte[SessionSignature.LENGTH];
        frames.getBytes(challenge.offset() + ChallengeDecoder.serverNonceEncodingOffset(), serverNonce);
        buffer.putBytes(
                logon.offset() + LogonEncoder.signatureEncodingOffset(),
                SessionSignature.ofLogon(AccountKeys.secretOf(key), serverNonce, buffer, logon.offset()));
        return frame;
    }

    /** Receives the response to each order, on the poller's thread. */
    interface Listener {
        void onResponse(long requestIdHigh, boolean isAccepted, boolean isOverloaded);
    }
}
