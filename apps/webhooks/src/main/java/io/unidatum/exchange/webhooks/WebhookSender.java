package io.unidatum.exchange.webhooks;

import io.micrometer.core.instrument.Counter;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leases endpoints from the gateways and delivers their pre-signed messages.
 *
 * <p>Each endpoint is served by one thread, which sends the next message only after the gateway has recorded the
 * previous one. A delivery starts only if it can finish within the lease. The sender is stateless, so any number of
 * instances can run and any of them can be killed.
 */
public final class WebhookSender implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(WebhookSender.class);
    private static final String COMPONENT = "webhooks";
    private static final long POLL_MS = 500;
    private static final long LEASE_MARGIN_MS = 2_000;

    private final SenderContext ctx;
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named(COMPONENT));
    private final AtomicInteger busy = new AtomicInteger();
    private final Semaphore released = new Semaphore(0);
    private final Metrics metrics = new Metrics(COMPONENT);
    private final Counter delivered = attempts("delivered");
    private final Counter failed = attempts("failed");
    private GatewayClient gateway;
    private DeliveryClient deliveryClient;
    private StatusServer server;
    private volatile String problem = "no gateway has answered yet";
    private volatile boolean isClosed;

    private WebhookSender(final SenderContext ctx) {
        this.ctx = ctx;
    }

    /**
     * Starts a sender. A gateway need not be reachable yet.
     *
     * @throws IOException if its port cannot be bound, or WEBHOOKS_GATEWAY_CA_FILE cannot be read.
     */
    public static WebhookSender launch(final SenderContext ctx) throws IOException {
        ctx.conclude();
        final WebhookSender sender = new WebhookSender(ctx);
        try {
            sender.start();
        } catch (final IOException | RuntimeException ex) {
            sender.close();
            throw ex;
        }
        return sender;
    }

    private void start() throws IOException {
        gateway = new GatewayClient(ctx, () -> isClosed);
        deliveryClient = new DeliveryClient(ctx, DeliveryClient.transport(ctx, null));
        metrics.gauge("exchange_webhooks_up", "1 if a gateway hands out work", () -> problem.isEmpty() ? 1 : 0)
                .gauge(
                        "exchange_webhooks_busy_ratio",
                        "Share of WEBHOOKS_CONCURRENCY in use",
                        () -> busy.doubleValue() / ctx.concurrency);
        server = StatusServer.launch(ctx.bindHost, ctx.port, COMPONENT, this::health, metrics);
        threads.execute(this::poll);
    }

    /** Returns the body of the {@code /health} response. */
    public SenderHealth health() {
        final String now = problem;
        return now.isEmpty() ? new SenderHealth(Diagnosis.UP, busy.get()) : new SenderHealth(Diagnosis.down(now), null);
    }

    /** Stops the sender, waiting for deliveries in flight so that they are not repeated. */
    @Override
    public void close() {
        isClosed = true;
        threads.shutdown();
        Unchecked.await(
                () -> threads.awaitTermination(ctx.timeout.toMillis() + LEASE_MARGIN_MS, TimeUnit.MILLISECONDS));
        threads.shutdownNow();
        CloseHelper.quietCloseAll(server, metrics);
    }

    private void poll() {
        try {
            while (!isClosed) {
                released.drainPermits();
                if (!claim()) {
                    released.tryAcquire(POLL_MS, TimeUnit.MILLISECONDS);
                }
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    /** Leases endpoints and starts serving them. Returns whether more work is pending. */
    private boolean claim() {
        // Measure from before the request, so that the lease expires here before it does at the gateway.
        final long requestedNs = System.nanoTime();
        try {
            final JsonObject response = gateway.claim(ctx.concurrency - busy.get());
            final long lastStartNs = requestedNs
                    + TimeUnit.MILLISECONDS.toNanos(response.getLong("lease_ms") - LEASE_MARGIN_MS)
                    - ctx.timeout.toNanos();
            for (final Object lease : response.getJsonArray("leases")) {
                busy.incrementAndGet();
                threads.execute(() -> serve((JsonObject) lease, lastStartNs));
            }
            if (!problem.isEmpty()) {
                LOGGER.info("event=webhooks_connected gateway={}", ctx.gatewayUrl);
                problem = "";
            }
            return response.getBoolean("more");
        } catch (final IOException | RuntimeException ex) {
            final String reason = ex instanceof IOException ? ex.getMessage() : ex.toString();
            if (!isClosed && !reason.equals(problem)) {
                LOGGER.warn("event=webhooks_no_work reason=\"{}\"", reason);
            }
            problem = reason;
            return false;
        }
    }

    private void serve(final JsonObject lease, final long lastStartNs) {
        try {
            gateway.report(lease, deliver(lease, lastStartNs));
        } catch (final IOException ex) {
            LOGGER.warn("event=webhook_unreported id={} reason=\"{}\"", lease.getLong("webhook_id"), ex.getMessage());
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        } finally {
            busy.decrementAndGet();
            released.release();
        }
    }

    /** Delivers a lease's messages in order, and returns the final report that releases the lease. */
    private JsonObject deliver(final JsonObject lease, final long lastStartNs)
            throws IOException, InterruptedException {
        for (final Object next : lease.getJsonArray("messages")) {
            if (isClosed || System.nanoTime() - lastStartNs > 0) {
                break;
            }
            final JsonObject message = (JsonObject) next;
            final String id = message.getString("id");
            try {
                deliveryClient.post(
                        lease.getString("url"),
                        Map.of(
                                "webhook-id", id,
                                "webhook-timestamp", message.getString("timestamp"),
                                "webhook-signature", message.getString("signature")),
                        message.getString("body"));
            } catch (final DeliveryException ex) {
                failed.increment();
                return JsonObject.of("error", ex.getMessage(), "status", ex.status, "retry_after_s", ex.retryAfterS);
            }
            delivered.increment();
            if (!gateway.report(lease, JsonObject.of("delivered", id, "position", message.getLong("position")))) {
                break;
            }
        }
        return new JsonObject();
    }

    private Counter attempts(final String outcome) {
        return metrics.counter("exchange_webhooks_attempts_total", "Attempts to deliver a webhook", "outcome", outcome);
    }
}
