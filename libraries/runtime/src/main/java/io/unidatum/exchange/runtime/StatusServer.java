package io.unidatum.exchange.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.heap.HeapMonitor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process's HTTP status server. {@code GET /health} returns a JSON object with at least {@code component} and
 * {@code status} ({@code UP}, {@code DEGRADED} or {@code DOWN}); 200 for UP and DEGRADED, 503 for DOWN.
 * {@code GET /metrics} returns its metrics for Prometheus, if it has any. Other paths can be added for other processes
 * of the exchange.
 *
 * <p>Health and metrics requests are served one at a time on a dedicated thread; the supplier is called on that thread
 * and must be thread safe and quick. Added paths are served by a small separate pool.
 */
public final class StatusServer implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(StatusServer.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int BACKLOG = 16;
    private static final int ENDPOINT_THREADS = 4;
    private static final int ENDPOINT_QUEUE = 64;

    static {
        // The JDK writes headers and body separately, so Nagle's algorithm would delay each page of a listing by 40 ms.
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
    }

    private final HttpServer server;
    private final ExecutorService executor;
    private final ThreadPoolExecutor endpoints;

    private StatusServer(final HttpServer server, final ExecutorService executor, final ThreadPoolExecutor endpoints) {
        this.server = server;
        this.executor = executor;
        this.endpoints = endpoints;
    }

    /**
     * Starts serving {@code /health}.
     *
     * @param component name of the process, used in the response and in thread names.
     * @throws IOException if the address cannot be bound.
     */
    public static StatusServer launch(
            final String host, final int port, final String component, final Supplier<? extends ComponentHealth> health)
            throws IOException {
        final HttpServer server = HttpServer.create(new InetSocketAddress(host, port), BACKLOG);
        final ExecutorService executor = Executors.newSingleThreadExecutor(Daemons.named(component + "-status"));
        final ThreadPoolExecutor endpoints = Daemons.pool(component + "-endpoint", ENDPOINT_THREADS, ENDPOINT_QUEUE);
        server.setExecutor(executor);
        server.createContext("/health", exchange -> sendHealth(exchange, component, health));
        server.start();
        return new StatusServer(server, executor, endpoints);
    }

    /**
     * Starts serving {@code /health} and {@code /metrics}.
     *
     * @param component name of the process, used in the response and in thread names.
     * @param metrics to serve; not closed by the server.
     * @throws IOException if the address cannot be bound.
     */
    public static StatusServer launch(
            final String host,
            final int port,
            final String component,
            final Supplier<? extends ComponentHealth> health,
            final Metrics metrics)
            throws IOException {
        final StatusServer server = launch(host, port, component, health);
        server.server.createContext(
                "/metrics",
                exchange -> send(
                        exchange, 200, Metrics.CONTENT_TYPE, metrics.scrape().getBytes(StandardCharsets.UTF_8)));
        return server;
    }

    /** Registers a JSON endpoint for GET requests to a path, such as {@code /internal/deposits}, and its subpaths. */
    public StatusServer serve(final String path, final JsonEndpoint endpoint) {
        server.createContext(path, new JsonRoute(path, null, endpoint, endpoints));
        return this;
    }

    /** Registers a JSON endpoint for POST requests, which must {@linkplain #hasSecret carry the secret}. */
    public StatusServer command(final String path, final String secret, final JsonEndpoint endpoint) {
        server.createContext(path, new JsonRoute(path, Objects.requireNonNull(secret), endpoint, endpoints));
        return this;
    }

    /** Whether a request has the secret as its bearer token. */
    public static boolean hasSecret(final HttpExchange exchange, final String secret) {
        final String header = exchange.getRequestHeaders().getFirst("Authorization");
        return header != null
                && MessageDigest.isEqual(
                        header.getBytes(StandardCharsets.UTF_8), ("Bearer " + secret).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Registers a raw HTTP handler, which runs on the pool that all added paths share.
     *
     * @param path such as {@code /internal/people}.
     * @param handler that responds to and closes each exchange.
     */
    public StatusServer handle(final String path, final HttpHandler handler) {
        return handle(path, handler, endpoints);
    }

    /** Registers a raw HTTP handler with a pool of its own, so that its slow requests hold up no other path. */
    public StatusServer handle(final String path, final HttpHandler handler, final Executor pool) {
        server.createContext(path, exchange -> {
            try {
                pool.execute(() -> {
                    try (exchange) {
                        handler.handle(exchange);
                    } catch (final IOException ex) {
                        LOGGER.debug("event=answer_not_sent path={} reason={}", path, ex.toString());
                    }
                });
            } catch (final RejectedExecutionException ex) {
                exchange.sendResponseHeaders(503, -1);
                exchange.close();
            }
        });
        return this;
    }

    /** The bound port, which is useful if port 0 was configured. */
    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
        endpoints.shutdownNow();
    }

    static void send(final HttpExchange exchange, final int status, final String contentType, final byte[] body)
            throws IOException {
        exchange.getResponseHeaders().set("Content-Type", contentType);
        exchange.sendResponseHeaders(status, body.length);
        try (exchange) {
            exchange.getResponseBody().write(body);
        }
    }

    private static void sendHealth(
            final HttpExchange exchange, final String component, final Supplier<? extends ComponentHealth> health)
            throws IOException {
        ComponentHealth report;
        Map<String, Object> response;
        try {
            report = health.get();
            response = HealthJson.response(
                    component,
                    report,
                    HeapMonitor.ofProcess().map(HeapMonitor::health).orElse(null));
        } catch (final RuntimeException ex) {
            report = new Failure(HealthStatus.DOWN, String.valueOf(ex.getMessage()));
            response = HealthJson.response(component, report, null);
        }
        send(
                exchange,
                report.status() == HealthStatus.DOWN ? 503 : 200,
                "application/json",
                MAPPER.writeValueAsBytes(response));
    }

    /** The response that is served when building the health report throws an exception. */
    private record Failure(HealthStatus status, String error) implements ComponentHealth {}
}
