package io.unidatum.exchange.gateway.protocol.socket;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AttributeKey;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.orders.CommandSequence;
import io.unidatum.exchange.gateway.core.orders.ConnectionOrder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.internal.http.WebSocketInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.net.impl.VertxHandler;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Tracks one TCP connection's share of the gateway's limits. It is attached to the Netty channel, which outlives
 * protocol upgrades and releases everything when it closes. Vert.x's close handlers are lost in an upgrade. Thread
 * safe.
 */
public final class ClientChannel {
    private static final AttributeKey<ClientChannel> KEY = AttributeKey.valueOf(ClientChannel.class.getName());

    /** The approximate size of the buffer objects, promises and queue entries of a pending write. */
    private static final int WRITE_OVERHEAD_BYTES = 256;

    /** How long a connection whose client has gone may take to read what that client had sent. */
    private static final Duration READ_TO_END = Duration.ofSeconds(10);

    private final Channel channel;
    private final InputAge inputAge;
    private final BufferBudget.Share buffers;
    private final WebSocketQuota.Share webSocket;
    private final ConnectionOrder order;
    private SocketQuota quota;
    private String address;
    private CommandSequence commands;
    private boolean isClosed;
    private volatile ApiError refusal;
    private volatile boolean isOutputLost;
    private volatile Runnable resumeReading = () -> {};

    /** Attaches itself to the channel, on whose event loop it must be created. */
    ClientChannel(
            final Channel channel,
            final InputAge inputAge,
            final BufferBudget budget,
            final WebSocketQuota.Share webSocket,
            final ConnectionOrder order) {
        this.channel = channel;
        this.inputAge = inputAge;
        this.buffers = budget.open(this::abort);
        this.webSocket = webSocket;
        this.order = order;
        channel.attr(KEY).set(this);
        channel.closeFuture().addListener(closed -> onClosed());
    }

    /** Returns null unless {@link ClientChannels} has registered the channel. */
    static ClientChannel of(final Channel channel) {
        return channel.attr(KEY).get();
    }

    /** Returns the channel of a connection that {@link ClientChannels} has registered. */
    public static ClientChannel of(final HttpConnection connection) {
        return of(((ConnectionBase) connection).channel());
    }

    /**
     * Returns the channel of a socket that was accepted on the WebSocket port. This does not work for the REST port,
     * whose router wraps its sockets.
     */
    public static ClientChannel of(final ServerWebSocket socket) {
        return of(((WebSocketInternal) socket).channelHandlerContext().channel());
    }

    public static ClientChannel of(final NetSocket socket) {
        return of(((NetSocketInternal) socket).channelHandlerContext().channel());
    }

    /**
     * Moves the connection to a quota, if that has room.
     *
     * @param client the client's address, or null if only that of a proxy is known.
     * @return the refusal, or null if the connection was admitted.
     */
    public synchronized ApiError tryEnter(final SocketQuota next, final String client) {
        if (isClosed || next == quota && Objects.equals(client, address)) {
            return null;
        }
        final ApiError error = next.tryAdd(client, next == quota);
        if (error == null) {
            moveTo(next, client);
        }
        return error;
    }

    /** Moves the connection to a quota regardless of its limits, because it replaces another connection. */
    public synchronized void enter(final SocketQuota next, final String client) {
        if (!isClosed) {
            next.add(client);
            moveTo(next, client);
        }
    }

    /** Returns the error with which this HTTP connection's requests are to be refused, or null if it was admitted. */
    public ApiError refusal() {
        return refusal;
    }

    /** Keeps the connection open only long enough to tell the client why it is refused. */
    void refuse(final ApiError error, final Duration linger) {
        refusal = error;
        abortAfter(linger);
    }

    void abortAfter(final Duration linger) {
        final ScheduledFuture<?> timer =
                channel.eventLoop().schedule(this::abort, linger.toMillis(), TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> timer.cancel(false));
    }

    /**
     * Runs a task on the connection's event loop, once that has read the input of all its connections. An ordinary task
     * would run first, and so would those that it adds.
     */
    public void afterWaitingInput(final Runnable task) {
        channel.eventLoop().schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    /** Installs the handlers that observe an HTTP/1.1 connection, and the WebSocket that it may become. */
    void watchHttp() {
        final ChannelHandlerContext last = channel.pipeline().context(VertxHandler.class);
        if (last != null && channel.pipeline().get(UnreadInputGuard.class) == null) {
            channel.pipeline()
                    .addBefore(last.name(), null, new PipelinedRequests(inputAge))
                    .addBefore(last.name(), null, new UnreadInputGuard(this));
        }
    }

    /** Returns the age of this connection's input. It is known only on a loop that {@link ClientChannels} watches. */
    public InputAge inputAge() {
        return inputAge;
    }

    /**
     * Keeps reading when a write fails because the client has closed the connection. Netty would otherwise discard the
     * unread input.
     *
     * @param resume ends any suspension of reading. It runs on the connection's event loop.
     */
    public void readToEnd(final Runnable resume) {
        resumeReading = resume;
        channel.config().setAutoClose(false);
    }

    /** Whether a write has failed. The connection closes at the end of its input. */
    boolean isOutputLost() {
        return isOutputLost;
    }

    void onOutputLost() {
        isOutputLost = true;
        resumeReading.run();
        abortAfter(READ_TO_END);
    }

    /** Returns this connection's share of the WebSocket quota for accounts and subscriptions. */
    public WebSocketQuota.Share webSocket() {
        return webSocket;
    }

    /** Returns the order of this connection's commands. It is created on demand, because most connections need none. */
    public synchronized CommandSequence commands() {
        if (commands == null) {
            commands = new CommandSequence();
        }
        return commands;
    }

    /** Returns the order of this connection's requests, which decides what its cancels end. */
    public ConnectionOrder order() {
        return order;
    }

    /** Charges buffered bytes to the gateway's budget, or releases them if the number is negative. */
    public void charge(final long bytes) {
        buffers.add(bytes);
    }

    /** Charges a write's bytes to the buffer budget until the write completes. Returns the given future. */
    public Future<Void> track(final Future<Void> write, final int length) {
        if (!write.isComplete()) {
            final long bytes = length + WRITE_OVERHEAD_BYTES;
            buffers.add(bytes);
            write.onComplete(done -> buffers.add(-bytes));
        }
        return write;
    }

    /**
     * Writes bytes that other connections may share, and charges them to the buffer budget meanwhile. They pass through
     * Vert.x's queue, which keeps them in order with its own writes, but not through its encoders.
     */
    void write(final byte[] bytes) {
        final VertxHandler<?> handler = channel.pipeline().get(VertxHandler.class);
        if (handler != null) {
            final Promise<Void> written = Promise.promise();
            handler.getConnection().writeToChannel(Unpooled.wrappedBuffer(bytes), written);
            track(written.future(), bytes.length);
        }
    }

    /**
     * Closes the connection immediately, bypassing TLS and Vert.x, which would both wait for the client to read the
     * unsent data.
     */
    void abort() {
        channel.eventLoop().execute(() -> {
            final ChannelHandlerContext first = channel.pipeline().firstContext();
            if (first != null) {
                first.close();
            }
        });
    }

    private void moveTo(final SocketQuota next, final String client) {
        if (quota != null) {
            quota.remove(address);
        }
        quota = next;
        address = client;
    }

    private synchronized void onClosed() {
        isClosed = true;
        moveTo(null, null);
        buffers.close();
        webSocket.close();
    }
}
