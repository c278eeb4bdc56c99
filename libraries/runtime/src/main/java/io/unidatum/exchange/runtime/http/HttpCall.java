package io.unidatum.exchange.runtime.http;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A request for a {@link BoundedHttpClient}. It must not be changed once it has been sent. */
public final class HttpCall {
    final Map<String, String> headers = new LinkedHashMap<>();
    final String method;
    final byte[] body;
    Duration connectTimeout;
    InetAddress address;

    private final String url;
    private Duration timeout;

    private HttpCall(final String method, final String url, final byte[] body) {
        this.method = method;
        this.url = url;
        this.body = body;
    }

    public static HttpCall get(final String url) {
        return new HttpCall("GET", url, null);
    }

    public static HttpCall delete(final String url) {
        return new HttpCall("DELETE", url, null);
    }

    public static HttpCall post(final String url, final byte[] body) {
        return new HttpCall("POST", url, body);
    }

    public static HttpCall postJson(final String url, final String json) {
        return post(url, json.getBytes(StandardCharsets.UTF_8)).header("Content-Type", "application/json");
    }

    public String url() {
        return url;
    }

    public Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }

    public HttpCall header(final String name, final String value) {
        headers.put(name, value);
        return this;
    }

    /** Overrides the client's timeout. */
    public HttpCall timeout(final Duration value) {
        timeout = value;
        return this;
    }

    /** Overrides the client's connect timeout. */
    public HttpCall connectTimeout(final Duration value) {
        connectTimeout = value;
        return this;
    }

    /** Sends the request to this address and no other. The URL's host still names the server in TLS and in HTTP. */
    public HttpCall address(final InetAddress value) {
        address = value;
        return this;
    }
}
