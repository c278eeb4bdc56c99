package io.unidatum.exchange.gateway.ops.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.ops.health.HealthMonitor;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Metrics;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the availability of services, and serves the combined history of all gateways. Thread safe. */
public final class PublicStatus implements AutoCloseable {
    public static final String PATH = "/api/v1/status";

    private static final Logger LOGGER = LoggerFactory.getLogger(PublicStatus.class);
    private static final int CACHE_S = 10;
    private static final int READ_S = 5;
    private static final long SAMPLE_INTERVAL_MS = 1_000;

    private final ExecutorService database = Executors.newSingleThreadExecutor(Daemons.named("gateway-status"));
    private final Vertx vertx;
    private final HealthMonitor monitor;
    private final StatusRecords records;
    private final StatusRecorder recorder;
    private final LeaderRecorder leaders;
    private final long timer;
    private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
    private CompletableFuture<String> response;
    private long requestedNs;
    private volatile JsonNode history;

    /** Starts sampling. If {@code postgres} is null, only the current status is served. */
    public PublicStatus(
            final Vertx vertx,
            final HealthMonitor monitor,
            final LeaderRecorder leaders,
            final Metrics metrics,
            final DataSource postgres) {
        this.vertx = vertx;
        this.monitor = monitor;
        this.leaders = leaders;
        records = postgres == null ? null : new StatusRecords(postgres);
        recorder = new StatusRecorder(records, metrics, Service.offered(monitor));
        timer = postgres == null ? -1 : vertx.setPeriodic(SAMPLE_INTERVAL_MS, id -> sample());
    }

    private void sample() {
        final boolean hasMinuteEnded =
                recorder.note(Instant.now().getEpochSecond(), Service.working(monitor), monitor.figures());
        if (leaders.takeNews() || hasMinuteEnded) {
            database.execute(this::write);
        }
    }

    private void write() {
        leaders.write(records);
        recorder.write();
    }

    /** Adds the endpoint to the public router. */
    public void add(final Router router) {
        router.route(PATH).method(HttpMethod.GET).method(HttpMethod.HEAD).handler(this::serve);
    }

    private void serve(final RoutingContext ctx) {
        Future.fromCompletionStage(response(), vertx.getOrCreateContext())
                .onSuccess(json -> ctx.response()
                        .putHeader("Content-Type", "application/json")
                        .putHeader("Cache-Control", "public, max-age=" + CACHE_S)
                        .putHeader("Vary", "Origin")
                        .end(json))
                .onFailure(ctx::fail);
    }

    /** Returns the cached response. At most one query refreshes it at a time, regardless of the request rate. */
    private synchronized CompletableFuture<String> response() {
        if (response == null || System.nanoTime() - requestedNs > TimeUnit.SECONDS.toNanos(CACHE_S)) {
            requestedNs = System.nanoTime();
            if (records != null && reading.isDone()) {
                reading = CompletableFuture.runAsync(this::read, database);
            }
            response = reading.copy()
                    .completeOnTimeout(null, READ_S, TimeUnit.SECONDS)
                    .thenApply(done -> compose());
        }
        return response;
    }

    private void read() {
        try {
            history = records.history();
        } catch (final SQLException ex) {
            // Keep serving the previous history, because the status page matters most during an outage. The history
            // states its own end time.
            LOGGER.debug("event=status_not_read reason={}", ex.toString());
        }
    }

    private String compose() {
        final Set<Service> working = Service.working(monitor);
        final ObjectNode json = Json.object().put("time", Times.now());
        final ObjectNode services = json.putObject("services");
        for (final Service service : Service.offered(monitor)) {
            services.put(service.word(), working.contains(service) ? "up" : "down");
        }
        return Json.text(json.set("history", history));
    }

    /** Flushes the current minute, which would otherwise count as an outage. */
    @Override
    public void close() {
        if (vertx.cancelTimer(timer)) {
            recorder.endMinute();
            CompletableFuture.runAsync(this::write, database)
                    .completeOnTimeout(null, SAMPLE_INTERVAL_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        database.shutdown();
    }
}
