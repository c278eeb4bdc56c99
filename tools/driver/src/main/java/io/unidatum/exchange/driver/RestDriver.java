package io.unidatum.exchange.driver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests to one gateway with the JDK's HTTP client. It adds no retries, because only the caller knows what a
 * lost response means. Drivers that share an {@link HttpClient} share its connections. Thread safe.
 */
public final class RestDriver {
    private final HttpClient http;
    private final String base;
    private final Duration timeout;

    /** Creates a driver whose requests fail if their response has not begun within the timeout. */
    public RestDriver(final HttpClient http, final String host, final int port, final Duration timeout) {
        this.http = http;
        this.base = "http://" + host + ":" + port;
        this.timeout = timeout;
    }

    /** Creates an HTTP client that stays with HTTP/1.1, and so opens a connection for each request in flight. */
    public static HttpClient newHttp1Client(final Duration connectTimeout) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(connectTimeout)
                .build();
    }

    /**
     * Sends a request and waits for its JSON response.
     *
     * @throws UncheckedIOException if there is no response, or it is not JSON.
     */
    public RestResponse call(final RestRequest request) {
        final HttpRequest encoded = encode(request);
        try {
            return parse(http.send(encoded, HttpResponse.BodyHandlers.ofByteArray()));
        } catch (final IOException ex) {
            throw new UncheckedIOException(encoded + ": " + ex, ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }

    /** Sends a request without waiting for its JSON response. */
    public CompletableFuture<RestResponse> send(final RestRequest request) {
        return sendRaw(request).thenApply(RestDriver::parse);
    }

    /** Sends a request and waits for the response, whatever its content type. */
    public HttpResponse<String> callRaw(final RestRequest request) throws IOException, InterruptedException {
        return call(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Sends a request, and reads the response in the caller's way. */
    public <T> HttpResponse<T> call(final RestRequest request, final HttpResponse.BodyHandler<T> handler)
            throws IOException, InterruptedException {
        return http.send(encode(request), handler);
    }

    /** Sends a request without waiting. The future fails only if the transport does. */
    public CompletableFuture<HttpResponse<byte[]>> sendRaw(final RestRequest request) {
        return http.sendAsync(encode(request), HttpResponse.BodyHandlers.ofByteArray());
    }

    private HttpRequest encode(final RestRequest request) {
        final HttpRequest.Builder builder =
                HttpRequest.newBuilder(URI.create(base + request.path())).timeout(timeout);
        request.headers().forEach(header -> builder.header(header.name(), header.value()));
        final String text = request.text();
        // Recent JDKs omit Content-Length only for GET() and DELETE(). An empty text sends a length of 0.
        if (text == null && request.method().equals("GET")) {
            builder.GET();
        } else if (text == null && request.method().equals("DELETE")) {
            builder.DELETE();
        } else if (text == null || text.isEmpty()) {
            builder.method(request.method(), HttpRequest.BodyPublishers.noBody());
        } else {
            builder.method(request.method(), HttpRequest.BodyPublishers.ofString(text));
        }
        return builder.build();
    }

    private static RestResponse parse(final HttpResponse<byte[]> response) {
        return RestResponse.parse(
                response.statusCode(),
                response.body(),
                response.headers().firstValue("Retry-After").orElse(null));
    }
}
