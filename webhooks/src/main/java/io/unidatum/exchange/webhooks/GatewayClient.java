package io.unidatum.exchange.webhooks;

import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.Requests;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** The sender's side of {@code /webhook-sender}. Blocks for a bounded time. Thread safe. */
final class GatewayClient {
    private static final long TIMEOUT_MS = 10_000;
    private static final int CONNECTIONS = 16;
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;
    private static final int REPORT_ATTEMPTS = 3;
    private static final long RETRY_MS = 500;

    private final SenderContext ctx;
    private final BoundedHttpClient http;

    GatewayClient(final SenderContext ctx, final Vertx vertx) {
        this.ctx = ctx;
        final BoundedHttpClient.Context limits =
                new BoundedHttpClient.Context(Duration.ofMillis(TIMEOUT_MS), MAX_RESPONSE_BYTES);
        limits.maxConnections = CONNECTIONS;
        if (ctx.gatewayCaFile != null) {
            limits.sslContext = trusting(ctx.gatewayCaFile, vertx);
        }
        http = new BoundedHttpClient(limits);
    }

    /** Leases at most so many endpoints that have messages waiting. */
    JsonObject claim(final int limit) throws IOException {
        return post("claim", JsonObject.of("limit", limit, "allows_localhost", ctx.allowsLocalhost));
    }

    /** Reports on a lease, and returns whether it still holds. A repeated report has no second effect. */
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
        final HttpRequest request = Requests.to(
                        ctx.gatewayUrl.resolve("/webhook-sender/" + action).toString())
                .header("Authorization", "Bearer " + ctx.secret)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.encode()))
                .build();
        final JsonObject answer;
        try {
            final HttpResponse<String> response = http.send(request);
            answer = response.body().startsWith("{")
                    ? new JsonObject(response.body())
                    : JsonObject.of("error", JsonObject.of("message", "HTTP " + response.statusCode()));
        } catch (final IOException | DecodeException ex) {
            throw new IOException(ctx.gatewayUrl + " does not answer (" + ex + "): see WEBHOOKS_GATEWAY_URL", ex);
        }
        if (answer.getValue("error") instanceof JsonObject error) {
            throw new IOException(ctx.gatewayUrl + " answers: " + error.getString("message"));
        }
        return answer;
    }

    private static SSLContext trusting(final Path certificates, final Vertx vertx) {
        try {
            final PemTrustOptions trust = new PemTrustOptions().addCertPath(certificates.toString());
            final SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagerFactory(vertx).getTrustManagers(), null);
            return tls;
        } catch (final Exception ex) {
            throw new IllegalArgumentException("cannot read the certificates in " + certificates + ": " + ex, ex);
        }
    }
}
