package io.unidatum.exchange.webhooks;

import io.unidatum.exchange.runtime.WebhookUrl;
import io.unidatum.exchange.runtime.http.BoundedVertxClient.Status;
import io.unidatum.exchange.runtime.http.NotSentException;
import io.unidatum.exchange.runtime.http.ServerAddresses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * Posts a message to a customer's server, blocking until it completes.
 *
 * <p>To prevent server-side request forgery, the host is resolved once per delivery and every address must be public.
 * The connection then uses a checked address directly, so DNS rebinding cannot redirect it. Thread safe.
 */
final class DeliveryClient {
    /**
     * The maximum size of a response's headers and of its body. The body is read only so that the connection can be
     * reused.
     */
    static final int MAX_RESPONSE_BYTES = 16 * 1024;

    private static final int MAX_ADDRESSES = 3;

    private final SenderContext ctx;
    private final Transport transport;

    /** Sends an HTTP request and returns the response status. Its client is configured with {@link #options}. */
    @FunctionalInterface
    interface Transport {
        Future<Status> send(RequestOptions request, String body, Duration timeout);
    }

    DeliveryClient(final SenderContext ctx, final Transport transport) {
        this.ctx = ctx;
        this.transport = transport;
    }

    static HttpClientOptions options(final SenderContext ctx) {
        return new HttpClientOptions()
                .setVerifyHost(true)
                .setForceSni(true)
                .setConnectTimeout((int) ctx.timeout.toMillis())
                .setMaxHeaderSize(MAX_RESPONSE_BYTES)
                // Stay below servers' idle timeouts: a connection closed during a request costs a retry.
                .setKeepAliveTimeout(1);
    }

    /** Delivers a message, and throws unless the server responds with 2xx. */
    void post(final String address, final Map<String, String> headers, final String body) throws DeliveryException {
        final long deadlineNs = System.nanoTime() + ctx.timeout.toNanos();
        final WebhookUrl url;
        try {
            url = WebhookUrl.parse(address, ctx.allowsLocalhost);
        } catch (final IllegalArgumentException ex) {
            throw new DeliveryException(ex.getMessage());
        }
        final Status response = send(url, headers, body, deadlineNs);
        final int status = response.code();
        if (status / 100 != 2) {
            throw new DeliveryException(
                    "HTTP " + status + (status / 100 == 3 ? ": redirects are not followed" : ""),
                    status,
                    RetryAfter.seconds(response.retryAfter(), Instant.now()));
        }
    }

    private List<InetAddress> checkedAddresses(final String host) throws DeliveryException {
        final List<InetAddress> addresses = new ArrayList<>();
        try {
            for (final InetAddress found : ctx.resolver.resolve(host)) {
                // Drop the host name, so that it cannot be resolved a second time.
                addresses.add(InetAddress.getByAddress(found.getAddress()));
            }
        } catch (final UnknownHostException ex) {
            addresses.clear();
        }
        if (addresses.isEmpty() || !addresses.stream().allMatch(address -> isAllowed(host, address))) {
            // Use the same message for both cases, so that customers cannot discover internal host names.
            throw new DeliveryException(host + " does not resolve, or has an address that is not public");
        }
        return addresses.subList(0, Math.min(addresses.size(), MAX_ADDRESSES));
    }

    private boolean isAllowed(final String host, final InetAddress address) {
        if (WebhookUrl.isLocalhost(host)) {
            return ctx.allowsLocalhost && address.isLoopbackAddress();
        }
        return PublicAddresses.isPublic(address)
                && (ctx.deniedNetworks == null || !ctx.deniedNetworks.allow(address.getHostAddress()));
    }

    private Status send(
            final WebhookUrl url, final Map<String, String> headers, final String body, final long deadlineNs)
            throws DeliveryException {
        final List<InetAddress> addresses = checkedAddresses(url.host());
        for (int i = 0; i < addresses.size(); i++) {
            final long shareMs = millisUntil(deadlineNs) / (addresses.size() - i);
            if (shareMs <= 0) {
                throw timedOut();
            }
            final RequestOptions request = request(url, addresses.get(i)).setConnectTimeout(shareMs);
            headers.forEach(request::putHeader);
            try {
                return transport
                        .send(request, body, Duration.ofMillis(millisUntil(deadlineNs)))
                        .await();
            } catch (final Exception ex) {
                if (ex instanceof HttpTimeoutException) {
                    throw timedOut();
                }
                if (!(ex instanceof NotSentException)) {
                    throw new DeliveryException("the connection ended without a valid HTTP response");
                }
                if (ex.getCause() instanceof SSLException) {
                    throw new DeliveryException("the TLS handshake failed: the server needs a valid certificate for "
                            + url.host() + ", with its chain, from a public authority");
                }
            }
        }
        throw new DeliveryException("no connection to " + url.host() + ":" + url.port());
    }

    /**
     * Builds a request that connects to the address, but uses the host name for SNI, verification and the Host header.
     */
    private static RequestOptions request(final WebhookUrl url, final InetAddress address) {
        return new RequestOptions()
                .setServer(ServerAddresses.literal(address, url.port()))
                .setHost(url.host())
                .setPort(url.port())
                .setSsl(url.isTls())
                .setMethod(HttpMethod.POST)
                .setURI(url.target())
                .putHeader("Content-Type", "application/json")
                .putHeader("User-Agent", "exchange-webhooks");
    }

    private DeliveryException timedOut() {
        return new DeliveryException("no complete response within " + ctx.timeout.toSeconds() + " s");
    }

    private static long millisUntil(final long deadlineNs) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()));
    }
}
