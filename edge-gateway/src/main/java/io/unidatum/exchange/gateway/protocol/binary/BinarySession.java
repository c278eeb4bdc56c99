package io.unidatum.exchange.gateway.protocol.binary;

import io.github.bucket4j.Bucket;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.connection.ConnectionHandle;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.socket.ProxyHeader;
import io.unidatum.exchange.gateway.protocol.socket.Sockets;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.session.LogonDecoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import org.agrona.MutableDirectBuffer;

/** The state and buffers of one client connection. Confined to the binary port's event loop. */
final class BinarySession {
    /** Maximum frame length after logon. */
    static final int MAX_FRAME_LENGTH = SimpleOpenFraming.HEADER_LENGTH + CommandGate.MAX_MESSAGE_LENGTH;

    /** Maximum frame length before logon: a Logon message, with room for future fields. */
    private static final int MAX_LOGON_LENGTH =
            SimpleOpenFraming.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH + LogonDecoder.BLOCK_LENGTH + 128;

    private static final int MIN_BUFFER_LENGTH = 256;
    private static final int MAX_BUFFER_LENGTH = 32 * 1024;

    final byte[] serverNonce;
    final ClientChannel channel;
    final long connectedNs = System.nanoTime();
    long lastReadNs = connectedNs;

    /** The cluster time below which the deadline of this connection's next cancel is raised. */
    long latestDeadlineNs;

    long nextHeartbeatNs;
    int inFlight;
    int queriesInFlight;

    /** The number of accepted mass quotes whose results for each level are still being looked up. */
    int quoteResultsDue;

    /** The version of the session schema in the header of the client's Logon. */
    int schemaVersion;

    /** The authenticated caller; null before logon. */
    Caller caller;

    /** The session's logical connection; null without cancel on disconnect. */
    ConnectionHandle hold;

    long connectionId;
    int heartbeatMs;

    /** The sequence after which the stream of private events has last started; 0 for a snapshot, and -1 for none. */
    long eventsAfter = -1;

    /** Whether the last heartbeat was flagged as stale. */
    boolean isStale;

    /** The markets and assets as the client knows them; null unless it has subscribed to their changes. */
    ReferenceData referenceData;

    /** True once the initial snapshot or replay has been sent, so that live events may follow. */
    boolean isStreaming;

    /** True while the session is in the server's flush list. */
    boolean isDirty;

    private final BinaryVerticle server;
    private final NetSocket socket;
    private final FrameDecoder decoder = new FrameDecoder(MAX_LOGON_LENGTH);
    private final ProxyHeader proxyHeader;
    private final int queueBytes;
    private final Bucket commands;
    private final Bucket riskReserve;
    private State state = State.CONNECTED;
    private Buffer out = Buffer.buffer(MIN_BUFFER_LENGTH);
    private Future<Void> lastWrite = Future.succeededFuture();
    private boolean usesTraderSchema;
    private long written;
    private long drained;
    private long allowedUntil;

    enum State {
        CONNECTED,
        LOGGING_ON,
        ACTIVE,
        LOGGING_OUT,
        /** The connection reads public market data and cannot log on. */
        MARKET_DATA,
        ENDED
    }

    BinarySession(
            final BinaryVerticle server,
            final NetSocket socket,
            final byte[] serverNonce,
            final BinaryContext settings,
            final boolean isProxied) {
        this.server = server;
        this.socket = socket;
        this.channel = ClientChannel.of(socket);
        this.serverNonce = serverNonce;
        this.proxyHeader = new ProxyHeader(isProxied);
        this.queueBytes = settings.queueBytes;
        this.commands = Sockets.perSecond(settings.maxCommandsPerSecond);
        this.riskReserve = Sockets.perSecond(settings.maxCommandsPerSecond);
        // This port never suspends reading, so there is nothing to resume.
        channel.readToEnd(() -> {});
    }

    String address() {
        return proxyHeader.clientOf(socket);
    }

    NetSocket socket() {
        return socket;
    }

    State state() {
        return state;
    }

    void state(final State next) {
        state = next;
        if (next == State.ACTIVE) {
            decoder.maxFrameLength(MAX_FRAME_LENGTH);
        }
    }

    boolean isActive() {
        return state == State.ACTIVE;
    }

    void onBytes(final Buffer bytes, final FrameDecoder.MessageHandler handler) {
        lastReadNs = System.nanoTime();
        if (state == State.ENDED) {
            return;
        }
        final RejectCode wrong = decoder.onBytes(proxyHeader.payload(bytes), handler);
        if (wrong != RejectCode.NULL_VAL) {
            refuse(wrong, 0);
        }
    }

    /** Translates a message of the traders' schema, if the client has chosen that schema with its first message. */
    void translate(final MutableDirectBuffer buffer, final int offset, final int length) {
        if (state == State.CONNECTED) {
            usesTraderSchema = TraderHeaders.isOfTraderSchema(buffer, offset);
        }
        if (usesTraderSchema) {
            TraderHeaders.toSource(buffer, offset, length);
        }
    }

    boolean usesTraderSchema() {
        return usesTraderSchema;
    }

    /**
     * Charges commands to the session's rate limit. Returns false if they would exceed it. Those that reduce risk have
     * a second allowance of the same size, which no others can use up.
     */
    boolean admit(final int count, final boolean reducesRisk) {
        return commands.tryConsume(count) || reducesRisk && riskReserve.tryConsume(count);
    }

    /** Queues a frame for the next flush, and disconnects the client if its backlog exceeds the limit. */
    void send(final byte[] frame, final int offset, final int length) {
        if (state == State.ENDED) {
            return;
        }
        append(frame, offset, length);
        server.dirty(this);
        if (waiting() > queueBytes && written + out.length() > allowedUntil) {
            server.counters().onLogout(LogoutReason.SLOW_CONSUMER);
            out = Buffer.buffer();
            final int logout = server.messages().logout(LogoutReason.SLOW_CONSUMER, "you read too slowly: read faster");
            append(server.messages().frame(), 0, logout);
            finish(0);
        }
    }

    /** Sends the frame that the port's encoder has just written. */
    void sendEncoded(final int length) {
        send(server.messages().frame(), 0, length);
    }

    /**
     * Sends a snapshot, a replay or a query's result, which is exempt from the slow-consumer limit.
     *
     * @return a future that completes when the frames have left the gateway, or the connection has ended.
     */
    Future<Void> sendAll(final Frames frames) {
        allowedUntil = written + out.length() + frames.length() + queueBytes;
        send(frames.bytes(), 0, frames.length());
        flush();
        return lastWrite;
    }

    void flush() {
        isDirty = false;
        if (out.length() == 0) {
            return;
        }
        final int length = out.length();
        written += length;
        lastWrite = channel.track(socket.write(out), length).onComplete(done -> drained += length);
        // The socket keeps the buffer. The next flush is probably as long, so this one's size avoids growing by
        // copying.
        out = Buffer.buffer(Math.max(MIN_BUFFER_LENGTH, Math.min(length, MAX_BUFFER_LENGTH)));
    }

    /** Rejects a message and closes the connection. */
    void refuse(final RejectCode code, final int templateId) {
        refuse(code, templateId, RejectTexts.of(code));
    }

    void reject(final RejectCode code, final int templateId, final long requestIdHigh, final long requestIdLow) {
        reject(code, templateId, requestIdHigh, requestIdLow, RejectTexts.of(code));
    }

    void refuse(final RejectCode code, final int templateId, final String text) {
        if (state == State.ENDED) {
            return;
        }
        reject(code, templateId, 0, 0, text);
        end(LogoutReason.REJECTED, code.name());
    }

    void reject(
            final RejectCode code,
            final int templateId,
            final long requestIdHigh,
            final long requestIdLow,
            final String text) {
        server.counters().onReject(code);
        sendEncoded(server.messages().reject(code, templateId, requestIdHigh, requestIdLow, text));
    }

    /** Sends Logout and closes. */
    void end(final LogoutReason reason, final String text) {
        if (state == State.ENDED) {
            return;
        }
        server.counters().onLogout(reason);
        sendEncoded(server.messages().logout(reason, text));
        finish(BinaryVerticle.LOGOUT_LINGER_MS);
    }

    void onClosed() {
        state = State.ENDED;
    }

    private void append(final byte[] frames, final int offset, final int length) {
        final int start = out.length();
        out.appendBytes(frames, offset, length);
        if (usesTraderSchema) {
            TraderHeaders.fromSource(out, start);
        }
    }

    private long waiting() {
        return written - drained + out.length();
    }

    private void finish(final long lingerMs) {
        if (state == State.ENDED) {
            return;
        }
        state = State.ENDED;
        isStreaming = false;
        final int length = out.length();
        if (length > 0) {
            socket.write(out).onComplete(done -> socket.close());
            out = Buffer.buffer();
        } else {
            socket.close();
        }
        Sockets.closeAfter(server.vertx(), socket, lingerMs);
    }
}
