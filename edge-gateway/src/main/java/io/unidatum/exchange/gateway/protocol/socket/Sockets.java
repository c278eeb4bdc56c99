package io.unidatum.exchange.gateway.protocol.socket;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.local.SynchronizationStrategy;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Socket helpers shared by the binary and FIX ports. Stateless. */
public final class Sockets {
    private Sockets() {}

    /** Creates a server without binding it. The logon timeout also applies to the TLS handshake. */
    public static NetServer server(
            final Vertx vertx, final String host, final int port, final TlsFiles tls, final Duration logonTimeout) {
        final NetServerOptions options = new NetServerOptions()
                .setHost(host)
                .setPort(port)
                .setTcpNoDelay(true)
                .setReuseAddress(true)
                .setSslHandshakeTimeout(logonTimeout.toMillis())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        return tls.netServer(vertx, options);
    }

    /** Forcibly closes a socket after a delay, even if data is still unsent. A delay of 0 closes it immediately. */
    public static void closeAfter(final Vertx vertx, final NetSocket socket, final long delayMs) {
        if (delayMs == 0) {
            ((NetSocketInternal) socket).channelHandlerContext().close();
        } else {
            vertx.setTimer(delayMs, timer -> closeAfter(vertx, socket, 0));
        }
    }

    /**
     * Reads a socket only once in each pass of the event loop, which is at most 64 KiB. A client that sends faster than
     * the gateway works then waits in its own socket, instead of delaying responses and other connections.
     */
    public static void readInTurns(final NetSocket socket) {
        final MaxMessagesRecvByteBufAllocator reads = ((NetSocketInternal) socket)
                .channelHandlerContext()
                .channel()
                .config()
                .getRecvByteBufAllocator();
        reads.maxMessagesPerRead(1);
    }

    /** Creates a rate limiter for the given number of messages per second. */
    public static Bucket perSecond(final int messages) {
        return Bucket.builder()
                .addLimit(limit -> limit.capacity(messages).refillGreedy(messages, Duration.ofSeconds(1)))
                // The default, lock-free bucket copies its state for each message. This one's lock is uncontended.
                .withSynchronizationStrategy(SynchronizationStrategy.SYNCHRONIZED)
                .build();
    }
}
