package io.unidatum.exchange.webhooks;

import io.unidatum.exchange.runtime.http.BoundedVertxClient;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A client of the gateway's {@code /webhook-sender} API. Calls block for a bounded time. Thread safe. */
final class GatewayClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;
    private static final int CONNECTIONS = 16;
    private static final int REPORT_ATTEMPTS = 3;
    private static final long RETRY_MS = 500;

    private final SenderContext ctx;
    private final BoundedVertxClient http;

    GatewayClient(final SenderContext ctx, final Vertx vertx) {
        this.ctx = ctx;
        final HttpClientOptions options = new HttpClientOptions().setForceSni(true);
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
        for (int attempt = 1; ; attempt++) {
            try {
                return post("report", report).getBoolean("leased");
            } catch (final IOException ex) {
                if (attempt == REPORT_ATTEMPTS) {
                    throw ex;
                }
                TimeUnit.MILLISECONDS.sleep(attempt * RETRY_MS);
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
            final BoundedVertxClient.Response response =
                    http.send(options, body.encode(), TIMEOUT).await();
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
}
