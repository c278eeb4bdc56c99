package io.unidatum.exchange.webhooks;

import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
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
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Reports outlast a failover of PostgreSQL, because an unreported message is delivered again. They also outlast the
     * lease: a late report still counts unless the endpoint has been leased again.
     */
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(40);

    private static final int ATTEMPTS_WHEN_CLOSING = 3;
    private static final long MAX_RETRY_MS = 1_000;
    private static final long RETRY_MS = 500;

    private final SenderContext ctx;
    private final BoundedHttpClient http;
    private final BooleanSupplier isClosing;

    /** Selects one of the addresses of the gateways' name. It advances when that address fails. */
    private final AtomicInteger turn = new AtomicInteger();

    GatewayClient(final SenderContext ctx, final BooleanSupplier isClosing) throws IOException {
        this.isClosing = isClosing;
        this.ctx = ctx;
        final BoundedHttpClient.Context limits = new BoundedHttpClient.Context(TIMEOUT, MAX_RESPONSE_BYTES);
        limits.connectTimeout = CONNECT_TIMEOUT;
        // Calls to a lost address must leave room for those to the others.
        limits.maxConnections = ctx.concurrency + 1;
        limits.trusted = ctx.gatewayCaFile == null ? null : certificates(ctx.gatewayCaFile);
        http = new BoundedHttpClient(limits);
    }

    private static List<Certificate> certificates(final Path file) throws IOException {
        try {
            return BoundedHttpClient.certificates(file);
        } catch (final IOException | CertificateException ex) {
            throw new IOException("WEBHOOKS_GATEWAY_CA_FILE must name a file of certificates in PEM: " + ex, ex);
        }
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
        final HttpCall request = HttpCall.postJson(
                        ctx.gatewayUrl.resolve("/webhook-sender/" + action).toString(), body.encode())
                .header("Authorization", "Bearer " + ctx.secret);
        final JsonObject result;
        try {
            final HttpReply<String> response = send(request);
            result = response.body().startsWith("{")
                    ? new JsonObject(response.body())
                    : JsonObject.of("error", JsonObject.of("message", "HTTP " + response.statusCode()));
        } catch (final IOException | DecodeException ex) {
            throw new IOException(ctx.gatewayUrl + " does not answer (" + ex + "): see WEBHOOKS_GATEWAY_URL", ex);
        }
        if (result.getValue("error") instanceof JsonObject error) {
            throw new IOException(ctx.gatewayUrl + " answers: " + error.getString("message"));
        }
        return result;
    }

    /** Chooses the address here, because the client would always connect to the first one, even if its host is lost. */
    private HttpReply<String> send(final HttpCall request) throws IOException {
        // Name servers rotate their responses, so the addresses need a stable order.
        final List<InetAddress> addresses = Stream.of(ctx.resolver.resolve(ctx.gatewayUrl.getHost()))
                .sorted(Comparator.comparing((InetAddress address) -> address.getAddress().length)
                        .thenComparing(InetAddress::getHostAddress))
                .toList();
        final int current = turn.get();
        final InetAddress address = addresses.get(Math.floorMod(current, addresses.size()));
        try {
            final HttpReply<String> response = http.send(request.address(address));
            if (response.statusCode() >= 500) {
                turn.compareAndSet(current, current + 1);
            }
            return response;
        } catch (final IOException ex) {
            turn.compareAndSet(current, current + 1);
            throw ex;
        }
    }
}
