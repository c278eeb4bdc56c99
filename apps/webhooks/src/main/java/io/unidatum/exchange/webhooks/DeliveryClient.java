package io.unidatum.exchange.webhooks;

import io.unidatum.exchange.runtime.WebhookUrl;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.security.cert.Certificate;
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
     * The maximum size of a response's body, which is read only so that the connection can be reused.
     */
    private static final int MAX_RESPONSE_BYTES = 16 * 1024;

    private static final int MAX_ADDRESSES = 3;

    private final SenderContext ctx;
    private final Transport transport;

    /** The status of a response, and its Retry-After header or null. */
    record Status(int code, String retryAfter) {}

    /** Sends an HTTP request to an address, and returns the response status. */
    @FunctionalInterface
    interface Transport {
        Status send(HttpCall request, InetAddress address) throws IOException;
    }

    DeliveryClient(final SenderContext ctx, final Transport transport) {
        this.ctx = ctx;
        this.transport = transport;
    }

    /** Creates the real transport. It trusts the JDK's authorities if {@code trusted} is null. */
    static Transport transport(final SenderContext ctx, final List<Certificate> trusted) {
        final BoundedHttpClient.Context limits = new BoundedHttpClient.Context(ctx.timeout, MAX_RESPONSE_BYTES);
        // Customers must not wait for each other's connections.
        limits.maxConnections = ctx.concurrency;
        // Stay below servers' idle timeouts: a connection closed during a request costs a retry.
        limits.keepAlive = Duration.ofSeconds(1);
        limits.trusted = trusted;
        final BoundedHttpClient http = new BoundedHttpClient(limits);
        return (request, address) -> http.stream(request.address(address), MAX_RESPONSE_BYTES, DeliveryClient::status);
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
            final HttpCall request = request(url, body)
                    .connectTimeout(Duration.ofMillis(shareMs))
                    .timeout(Duration.ofMillis(millisUntil(deadlineNs)));
            headers.forEach(request::header);
            try {
                return transport.send(request, addresses.get(i));
            } catch (final IOException ex) {
                if (ex instanceof HttpTimeoutException) {
                    throw timedOut();
                }
                if (!(ex instanceof ConnectException)) {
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

    private static HttpCall request(final WebhookUrl url, final String body) {
        final String server = (url.isTls() ? "https://" : "http://") + url.host() + ":" + url.port();
        return HttpCall.postJson(server + url.target(), body).header("User-Agent", "exchange-webhooks");
    }

    private static Status status(final HttpReply<InputStream> response) {
        final Status status =
                new Status(response.statusCode(), response.header("Retry-After").orElse(null));
        try {
            response.body().transferTo(OutputStream.nullOutputStream());
        } catch (final IOException ex) {
            // The status counts even if the body is too long or is truncated.
        }
        return status;
    }

    private DeliveryException timedOut() {
        return new DeliveryException("no complete response within " + ctx.timeout.toSeconds() + " s");
    }

    private static long millisUntil(final long deadlineNs) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()));
    }
}
