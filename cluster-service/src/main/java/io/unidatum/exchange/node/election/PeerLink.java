package io.unidatum.exchange.node.election;

import io.unidatum.exchange.runtime.Daemons;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * A TCP connection to another member, used only to detect that its process has exited. Confined to the thread of
 * {@link PeerWatch}.
 *
 * <p>A broken connection alone is inconclusive. The exit is certain if the port then refuses a connection, or if a
 * different process accepts it. Each process identifies itself by sending a random incarnation number.
 *
 * <p>A host may return with a new address, so its name is resolved again while it is unreachable. This happens on
 * another thread, so that a slow name server cannot delay failure detection for other members.
 */
final class PeerLink {
    private static final long SLOW_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FAST_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SUSPICION_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private final int memberId;
    private final Supplier<InetSocketAddress> resolver;
    private final Selector selector;
    private final ByteBuffer received = ByteBuffer.allocate(Long.BYTES);
    private InetSocketAddress address;
    private CompletableFuture<InetSocketAddress> lookup;
    private SocketChannel channel;
    private boolean isUp;
    private boolean isSuspected;
    private boolean hasIncarnation;
    private long incarnation;
    private long suspectedNs;
    private long nextAttemptNs;
    private long deadlineNs;

    PeerLink(
            final int memberId, final Supplier<InetSocketAddress> resolver, final Selector selector, final long nowNs) {
        this.memberId = memberId;
        this.resolver = resolver;
        this.address = resolver.get();
        this.lookup = CompletableFuture.completedFuture(address);
        this.selector = selector;
        this.nextAttemptNs = nowNs;
    }

    int memberId() {
        return memberId;
    }

    boolean isUp() {
        return isUp;
    }

    /** Starts a connection attempt if one is due. Returns true if the peer's process is known to have exited. */
    boolean step(final long nowNs) {
        if (channel != null) {
            if (!isUp && nowNs - deadlineNs >= 0) {
                drop(nowNs);
            }
            return false;
        }
        if (nowNs - nextAttemptNs < 0) {
            return false;
        }
        address = lookup.getNow(address);
        deadlineNs = nowNs + CONNECT_TIMEOUT_NS;
        received.clear();
        try {
            channel = SocketChannel.open();
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            final boolean isConnected = channel.connect(address);
            channel.register(selector, isConnected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, this);
            return false;
        } catch (final IOException | RuntimeException ex) {
            return onFailure(ex, nowNs);
        }
    }

    /** Handles a selected key, and returns whether the process is known to have ended. */
    boolean onReady(final SelectionKey key, final long nowNs) {
        try {
            if (key.isConnectable()) {
                channel.finishConnect();
                key.interestOps(SelectionKey.OP_READ);
                return false;
            }
            if (channel.read(received) < 0) {
                drop(nowNs);
                return false;
            }
            if (isUp) {
                // Any byte after the incarnation number signals that the member has left, although its process still
                // runs.
                received.clear();
                return true;
            }
            if (received.hasRemaining()) {
                return false;
            }
            final long value = received.flip().getLong();
            received.clear();
            return onIncarnation(value);
        } catch (final IOException ex) {
            return onFailure(ex, nowNs);
        }
    }

    /** Shortens the pause before the next attempt to connect. */
    void retrySoon(final long nowNs) {
        if (nextAttemptNs - nowNs > FAST_RETRY_NS) {
            nextAttemptNs = nowNs + FAST_RETRY_NS;
        }
    }

    /** The monotonic time at which {@link #step} next has work to do. */
    long nextStepNs() {
        return channel == null ? nextAttemptNs : deadlineNs;
    }

    void close() {
        CloseHelper.quietClose(channel);
        channel = null;
        isUp = false;
    }

    private boolean onIncarnation(final long value) {
        final boolean isAnother = hasIncarnation && value != incarnation;
        final boolean hasEnded = isSuspected && isAnother;
        incarnation = value;
        hasIncarnation = true;
        isSuspected = false;
        isUp = true;
        return hasEnded;
    }

    private boolean onFailure(final Exception failure, final long nowNs) {
        final boolean hasEnded = isSuspected
                && failure instanceof ConnectException
                && String.valueOf(failure.getMessage()).contains("refused");
        drop(nowNs);
        if (hasEnded) {
            isSuspected = false;
            hasIncarnation = false;
            nextAttemptNs = nowNs + SLOW_RETRY_NS;
        }
        return hasEnded;
    }

    private void drop(final long nowNs) {
        if (isUp) {
            isSuspected = true;
            suspectedNs = nowNs;
            nextAttemptNs = nowNs;
        } else {
            final boolean isFastRetry = isSuspected && nowNs - suspectedNs < SUSPICION_NS;
            nextAttemptNs = nowNs + (isFastRetry ? FAST_RETRY_NS : SLOW_RETRY_NS);
            if (!isFastRetry && lookup.isDone()) {
                // A slow name server must not block the common pool, on which the JDK completes all HTTP calls.
                lookup = CompletableFuture.supplyAsync(resolver, task -> Daemons.start("peer-lookup", task));
            }
        }
        close();
    }
}
