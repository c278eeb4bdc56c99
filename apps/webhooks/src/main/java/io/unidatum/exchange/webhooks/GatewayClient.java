package io.unidatum.exchange.webhooks;

import io.unidatum.exchange.runtime.http.BoundedVertxClient;
import io.unidatum.exchange.runtime.http.ServerAddresses;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A client of the gateway's {@code /webhook-sender} API. Calls block for a bounded time. Thread safe. */
final class GatewayClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;
    private static final int CONNECTIONS = 16;
    private static final int CONNECT_TIMEOUT_MS = 2_000;

    /**
     * Reports outlast a failover of PostgreSQL, because an unreported message is delivered again. They also outlast the
     * lease: a late report still counts unless the endpoint has been leased again.
     */
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(40);

    private static final int ATTEMPTS_WHEN_CLOSING = 3;
    private static final long MAX_RETRY_MS = 1_000;
    private static final long RETRY_MS = 500;

    private final SenderContext ctx;
    private final BoundedVertxClient http;
    private final BooleanSupplier isClosing;

    /** Selects one of the addresses of the gateways' name. It advances when that address fails. */
    private final AtomicInteger turn = new AtomicInteger();

    GatewayClient(final SenderContext ctx, final Vertx vertx, final BooleanSupplier isClosing) {
        this.isClosing = isClosing;
        this.ctx = ctx;
        final HttpClientOptions options =
                new HttpClientOptions().setForceSni(true).setConnectTimeout(CONNECT_TIMEOUT_MS);
        if (ctx.gatewayCaFile != null) {
            options.setTrustOptions(new PemTrustOptions().addCertPath(ctx.gatewayCaFile.toString()));
        }
        http = new BoundedVertxClient(
                vertx, options, new PoolOptions().setHttp1MaxSize(CONNECTIONS), MAX_RESPONSE_BYTES);
    }

    /** Leases up to {@code limit} endpoints that have pending messages. */
    JsonObject claim(final int limit) throws IOException {
        return post("claim", JsonObject.of("limit", limit, "allows_localhost", ctx.allowsLocalhost));
    }

    /** Reports progress on a lease, and returns whether the lease is still held. Reports are idempotent. */
    boolean report(final JsonObject lease, final JsonObject report) throws IOException, InterruptedException {
        report.put("webhook_id", lease.getLong("webhook_id")).put("lease", lease.getLong("lease"));
        final long startNs = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            try {
                return post("report", report).getBoolean("leased");
            } catch (final IOException ex) {
                if (System.nanoTime() - startNs > REPORT_NS
                        || attempt >= ATTEMPTS_WHEN_CLOSING && isClosing.getAsBoolean()) {
                    throw ex;
                }
                TimeUnit.MILLISECONDS.sleep(Math.min(attempt * RETRY_MS, MAX_RETRY_MS));
            }
        }
    }

    private JsonObject post(final String action, final JsonObject body) throws IOException {
        final RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(
                        ctx.gatewayUrl.resolve("/webhook-sender/" + action).toString())
                .putHeader("Authorization", "Bearer " + ctx.secret)
                .putHeader("Content-Type", "application/json");
        final JsonObject result;
        try {
            final BoundedVertxClient.Response response = send(options, body.encode());
            result = response.body().toString().startsWith("{")
                    ? response.body().toJsonObject()
                    : JsonObject.of("error", JsonObject.of("message", "HTTP " + response.status()));
        } catch (final Exception ex) {
            throw new IOException(ctx.gatewayUrl + " does not answer (" + ex + "): see WEBHOOKS_GATEWAY_URL", ex);
        }
        if (result.getValue("error") instanceof JsonObject error) {
            throw new IOException(ctx.gatewayUrl + " answers: " + error.getString("message"));
        }
        return result;
    }

    /** Chooses the address here, because Vert.x would always connect to the first one, even if its host is lost. */
    private BoundedVertxClient.Response send(final RequestOptions options, final String body) throws IOException {
        // Name servers rotate their responses, so the addresses need a stable order.
        final List<InetAddress> addresses = Stream.of(ctx.resolver.resolve(ctx.gatewayUrl.getHost()))
                .sorted(Comparator.comparing((InetAddress address) -> address.getAddress().length)
                        .thenComparing(InetAddress::getHostAddress))
                .toList();
        final int current = turn.get();
        final InetAddress address = addresses.get(Math.floorMod(current, addresses.size()));
        options.setServer(ServerAddresses.literal(address, options.getPort()));
        return http.send(options, body, TIMEOUT)
                .andThen(result -> {
                    if (result.failed() || result.result().status() >= 500) {
                        turn.compareAndSet(current, current + 1);
                    }
                })
                .await();
    }
}
