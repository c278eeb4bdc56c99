package io.unidatum.exchange.decoin.gate;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.decoin.node.GateAccess;
import io.unidatum.exchange.decoin.node.GateCode;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP proxy in front of the DeCoin node. Posted transfers go through {@link PostGate}, GET requests are forwarded,
 * and other methods are rejected. Thread safe.
 */
public final class DecoinGate implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(DecoinGate.class);
    private static final String COMPONENT = "decoin-gate";
    private static final int BACKLOG = 128;
    private static final int THREADS = 64;
    private static final long IDLE_S = 10;
    private static final long PROBE_INTERVAL_S = 2;
    private static final int MAX_BODY = 16 * 1024;

    private final GateContext context;
    private final GateRecords records;
    private final GatedNode node;
    private final PostGate gate;
    private final HttpServer server;
    private final ExecutorService executor;
    private final ScheduledExecutorService probes =
            Executors.newSingleThreadScheduledExecutor(Daemons.named(COMPONENT + "-probe"));
    private Metrics metrics;
    private StatusServer status;

    private DecoinGate(final GateContext context, final GateRecords records) throws IOException {
        this.context = context;
        this.records = records;
        node = new GatedNode(context.nodeUrl, context.timeoutMs);
        gate = new PostGate(records, node, context);
        server = HttpServer.create(new InetSocketAddress(context.host, context.port), BACKLOG);
        executor = new ThreadPoolExecutor(
                0,
                THREADS,
                IDLE_S,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Daemons.named(COMPONENT),
                new ThreadPoolExecutor.CallerRunsPolicy());
        server.setExecutor(executor);
        server.createContext("/", this::serve);
    }

    /**
     * Starts the gate.
     *
     * @throws IOException if a port cannot be bound or the file cannot be used.
     */
    public static DecoinGate launch(final GateContext context) throws IOException {
        context.conclude();
        final GateRecords records = GateRecords.open(context.file, context.maxIds);
        DecoinGate gate = null;
        try {
            gate = new DecoinGate(context, records);
            gate.metrics = new Metrics(COMPONENT);
            gate.measure();
            gate.status = StatusServer.launch(context.host, context.statusPort, COMPONENT, gate::health, gate.metrics);
        } catch (final IOException | RuntimeException ex) {
            if (gate == null) {
                records.close();
            } else {
                gate.close();
            }
            throw ex;
        }
        gate.server.start();
        gate.probes.scheduleWithFixedDelay(gate.node::probe, 0, PROBE_INTERVAL_S, TimeUnit.SECONDS);
        LOGGER.info(
                "event=gate_started port={} node={} token={} ids={}",
                gate.port(),
                context.nodeUrl,
                records.token(),
                records.size());
        return gate;
    }

    /** Returns the port on which the proxy listens. */
    public int port() {
        return server.getAddress().getPort();
    }

    /** Returns the body of {@code /health}. */
    public GateHealth health() {
        final String problem = records.problem().isEmpty() ? gate.recordProblem() : records.problem();
        final boolean isReachable = node.isReachable();
        final Diagnosis ofNode = isReachable
                ? Diagnosis.UP
                : Diagnosis.degraded("the DeCoin node at " + context.nodeUrl + " does not answer");
        return new GateHealth(
                problem.isEmpty() ? ofNode : Diagnosis.down(problem),
                HealthStatus.upOrDown(isReachable),
                records.token(),
                records.size(),
                gate.posts(),
                gate.repeated(),
                gate.superseded());
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
        probes.shutdownNow();
        CloseHelper.quietCloseAll(status, metrics, records);
    }

    private void measure() {
        HealthMetrics.of(metrics, this::health)
                .gauge("exchange_gate_token", "Newest term of a ledger adapter", GateHealth::token)
                .gauge("exchange_gate_ids", "Remembered transfers", GateHealth::ids)
                .counter("exchange_gate_posts_total", "Transfers that the node answered", GateHealth::posts)
                .counter("exchange_gate_repeated_total", "Transfers that were sent before", GateHealth::repeated)
                .counter("exchange_gate_superseded_total", "Requests of replaced adapters", GateHealth::superseded);
    }

    private void serve(final HttpExchange exchange) throws IOException {
        // Always close the exchange, so that the client is not left waiting.
        try (exchange) {
            respond(exchange);
        }
    }

    private void respond(final HttpExchange exchange) throws IOException {
        GateResponse response;
        try {
            response = switch (exchange.getRequestMethod()) {
                case "GET" -> passThrough(exchange);
                case "POST" -> onPost(exchange);
                default -> GateResponse.own(GateCode.BAD_REQUEST, "only GET and POST pass the gate");
            };
        } catch (final RuntimeException ex) {
            LOGGER.error("event=gate_error", ex);
            response = GateResponse.own(GateCode.NO_ANSWER, "the gate has failed: see its log");
        }
        exchange.getResponseHeaders().set("Content-Type", response.contentType());
        if (response.code() != null) {
            exchange.getResponseHeaders().set(GateAccess.CODE, response.code().name());
            exchange.getResponseHeaders().set(GateAccess.GREATEST, Long.toString(records.token()));
        }
        exchange.sendResponseHeaders(response.status(), response.body().length == 0 ? -1 : response.body().length);
        exchange.getResponseBody().write(response.body());
    }

    private GateResponse passThrough(final HttpExchange exchange) {
        try {
            return node.get(exchange.getRequestURI().toString());
        } catch (final IOException ex) {
            return GateResponse.own(GateCode.NO_ANSWER, "the node does not answer: " + ex);
        }
    }

    private GateResponse onPost(final HttpExchange exchange) throws IOException {
        final byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY + 1);
        if (!StatusServer.hasSecret(exchange, context.secret)) {
            LOGGER.warn("event=gate_not_authenticated from={}", exchange.getRemoteAddress());
            return GateResponse.own(
                    GateCode.NOT_AUTHENTICATED, "the secret is missing or wrong: see DECOIN_GATE_SECRET_FILE");
        }
        final String path = exchange.getRequestURI().getPath();
        try {
            final long token = token(exchange);
            if (path.equals(GateAccess.ANNOUNCE)) {
                return announce(token);
            }
            if (!path.equals("/transaction") || body.length > MAX_BODY) {
                throw new IllegalArgumentException("only transfers can be posted, of " + MAX_BODY + " bytes at most");
            }
            final PostedTransfer transfer = PostedTransfer.read(body);
            if (!transfer.id().equals(exchange.getRequestHeaders().getFirst(GateAccess.TRANSFER))) {
                throw new IllegalArgumentException(
                        GateAccess.TRANSFER + " is not the transfer's, which is " + transfer.id());
            }
            return gate.post(token, transfer);
        } catch (final IllegalArgumentException ex) {
            LOGGER.warn("event=gate_bad_request path={} message=\"{}\"", path, ex.getMessage());
            return GateResponse.own(GateCode.BAD_REQUEST, String.valueOf(ex.getMessage()));
        }
    }

    private GateResponse announce(final long token) {
        final long before = records.token();
        final GateResponse response = gate.announce(token);
        LOGGER.info("event=gate_term token={} before={} answer={}", token, before, response.code());
        return response;
    }

    private static long token(final HttpExchange exchange) {
        final String text = exchange.getRequestHeaders().getFirst(GateAccess.TOKEN);
        if (text == null || !text.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException(GateAccess.TOKEN + " is not a whole number");
        }
        return Long.parseLong(text);
    }
}
