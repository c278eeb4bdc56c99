package io.unidatum.exchange.gateway.socket;

import io.github.bucket4j.Bucket;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** What the binary port and the FIX ports do alike. Stateless. */
public final class Sockets {
    private Sockets() {}

    /** A server that does not listen yet. A client's TLS handshake may take as long as its log-on. */
    public static NetServer server(
            final Vertx vertx, final String host, final int port, final TlsFiles tls, final Duration logonTimeout) {
        final NetServerOptions options = new NetServerOptions()
                .setHost(host)
                .setPort(port)
                .setTcpNoDelay(true)
                .setReuseAddress(true)
                .setSslHandshakeTimeout(logonTimeout.toMillis())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        tls.secure(options);
        return vertx.createNetServer(options);
    }

    /** Closes a socket for good, at once for 0, whether or not the client has read everything by then. */
    public static void closeAfter(final Vertx vertx, final NetSocket socket, final long delayMs) {
        if (delayMs == 0) {
            ((NetSocketInternal) socket).channelHandlerContext().close();
        } else {
            vertx.setTimer(delayMs, timer -> closeAfter(vertx, socket, 0));
        }
    }

    /** Counts what a client may send in a second. */
    public static Bucket perSecond(final int messages) {
        return Bucket.builder()
                .addLimit(limit -> limit.capacity(messages).refillGreedy(messages, Duration.ofSeconds(1)))
                .build();
    }
}
