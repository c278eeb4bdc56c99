package io.unidatum.exchange.gateway.settings;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.unidatum.exchange.runtime.Daemons;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The JDK's TLS engine, with the computations of its handshakes on an executor of our choice. Vert.x itself offers only
 * the event loop, or one pool that all servers share.
 */
final class HandshakeOffload extends JdkSSLEngineOptions {
    private static final long IDLE_SECONDS = 10;

    private final Executor executor;

    /** A connection whose task the executor rejects is closed. */
    HandshakeOffload(final Executor executor) {
        this.executor = executor;
    }

    /** Creates an executor with one thread and a bounded queue. The thread ends when idle, so it needs no closing. */
    static ThreadPoolExecutor newExecutor(final int maxWaiting) {
        return new ThreadPoolExecutor(
                0,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(maxWaiting),
                Daemons.named("tls-handshakes"));
    }

    @Override
    public HandshakeOffload copy() {
        return new HandshakeOffload(executor);
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return new OffloadingContext(super.create(), executor);
            }
        };
    }

    private static final class OffloadingContext extends DelegatingSslContext {
        private final Executor executor;

        private OffloadingContext(final SslContext context, final Executor executor) {
            super(context);
            this.executor = executor;
        }

        @Override
        protected void initEngine(final SSLEngine engine) {
            // The wrapped context has configured the engine.
        }

        @Override
        protected SslHandler newHandler(
                final ByteBufAllocator allocator, final boolean startTls, final Executor ignored) {
            return super.newHandler(allocator, startTls, executor);
        }

        @Override
        protected SslHandler newHandler(
                final ByteBufAllocator allocator,
                final String host,
                final int port,
                final boolean startTls,
                final Executor ignored) {
            return super.newHandler(allocator, host, port, startTls, executor);
        }
    }
}
