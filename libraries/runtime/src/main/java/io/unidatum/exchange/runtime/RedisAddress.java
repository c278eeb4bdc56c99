package io.unidatum.exchange.runtime;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import java.io.File;
import java.time.Duration;
import java.util.List;

/**
 * The address of a Redis server, or of sentinels that are queried for the current master on each connect. Immutable.
 *
 * @param endpoints HOST:PORT of the server, or of each sentinel.
 * @param master the master's name in the sentinels; empty if sentinels are not used.
 * @param password of the server; empty for none.
 * @param caFile a PEM file of trusted CA certificates; empty for the JVM's trust store.
 */
public record RedisAddress(List<String> endpoints, String master, String password, boolean tls, String caFile) {
    public RedisAddress {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty() || endpoints.size() > 1 && master.isEmpty()) {
            throw new IllegalArgumentException("Redis: one server, or sentinels and the master's name, are needed");
        }
    }

    /** A single server without a password. */
    public static RedisAddress of(final String host, final int port) {
        return new RedisAddress(List.of(host + ":" + port), "", "", false, "");
    }

    public RedisAddress withPassword(final String value) {
        return new RedisAddress(endpoints, master, value, tls, caFile);
    }

    /** Builds the connection URI. */
    public RedisURI uri(final Duration timeout) {
        final RedisURI.Builder uri = RedisURI.builder();
        for (final String endpoint : endpoints) {
            final int colon = endpoint.lastIndexOf(':');
            final String host = endpoint.substring(0, colon);
            final int port = Integer.parseInt(endpoint.substring(colon + 1));
            if (master.isEmpty()) {
                uri.withHost(host).withPort(port);
            } else {
                uri.withSentinel(host, port);
            }
        }
        if (!master.isEmpty()) {
            uri.withSentinelMasterId(master);
        }
        if (!password.isEmpty()) {
            uri.withPassword(password.toCharArray());
        }
        return uri.withSsl(tls).withTimeout(timeout).build();
    }

    /** Returns a client options builder with the trusted CA certificates set. */
    public ClientOptions.Builder options() {
        final ClientOptions.Builder options = ClientOptions.builder();
        if (!caFile.isEmpty()) {
            options.sslOptions(SslOptions.builder()
                    .jdkSslProvider()
                    .trustManager(new File(caFile))
                    .build());
        }
        return options;
    }

    /** Returns a human-readable address without the password. */
    @Override
    public String toString() {
        return String.join(",", endpoints) + (master.isEmpty() ? "" : " (sentinels of " + master + ")");
    }
}
