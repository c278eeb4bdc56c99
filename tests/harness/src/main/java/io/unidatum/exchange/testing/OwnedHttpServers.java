package io.unidatum.exchange.testing;

import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import com.sun.net.httpserver.spi.HttpServerProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

/**
 * Passes the {@link ThreadOwner} on to the request threads of the JDK's HTTP server. The server's dispatcher thread
 * starts them, and the JDK creates that thread without inheritance. The parent pom selects this provider.
 */
public final class OwnedHttpServers extends HttpServerProvider {
    private final HttpServerProvider jdk;

    public OwnedHttpServers() throws ReflectiveOperationException {
        jdk = (HttpServerProvider) Class.forName("sun.net.httpserver.DefaultHttpServerProvider")
                .getConstructor()
                .newInstance();
    }

    @Override
    public HttpServer createHttpServer(final InetSocketAddress address, final int backlog) throws IOException {
        return new OwnedServer(jdk.createHttpServer(address, backlog));
    }

    @Override
    public HttpsServer createHttpsServer(final InetSocketAddress address, final int backlog) throws IOException {
        return jdk.createHttpsServer(address, backlog);
    }

    private static final class OwnedServer extends HttpServer {
        private final ThreadOwner owner = ThreadOwner.current();
        private final HttpServer server;
        private Executor executor;

        OwnedServer(final HttpServer server) {
            this.server = server;
        }

        @Override
        public void setExecutor(final Executor requests) {
            executor = requests;
        }

        @Override
        public Executor getExecutor() {
            return executor;
        }

        @Override
        public void start() {
            // Without an executor, the dispatcher handles the requests itself.
            final Executor requests = executor == null ? Runnable::run : executor;
            server.setExecutor(request -> {
                owner.ownCurrentThread();
                requests.execute(request);
            });
            server.start();
        }

        @Override
        public void stop(final int delayS) {
            server.stop(delayS);
        }

        @Override
        public void bind(final InetSocketAddress address, final int backlog) throws IOException {
            server.bind(address, backlog);
        }

        @Override
        public InetSocketAddress getAddress() {
            return server.getAddress();
        }

        @Override
        public HttpContext createContext(final String path, final HttpHandler handler) {
            return server.createContext(path, handler);
        }

        @Override
        public HttpContext createContext(final String path) {
            return server.createContext(path);
        }

        @Override
        public void removeContext(final String path) {
            server.removeContext(path);
        }

        @Override
        public void removeContext(final HttpContext context) {
            server.removeContext(context);
        }
    }
}
