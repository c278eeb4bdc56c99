package io.unidatum.exchange.runtime;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import java.io.File;
import java.time.Duration;
import java.util.List;

/**
 * Where Redis is: a server, or sentinels that know which server is the master now, asked at each connection. Immutable.
 *
 * @param endpoints HOST:PORT of the server, or of each sentinel.
 * @param master name that the sentinels know the master by; empty: there are none.
 * @param password of the server; empty for none.
 * @param caFile PEM file with the certificates that theirs are checked by; empty: those that the JVM trusts.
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

    /** What a client connects to. */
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

    /** Options for a client that check certificates; more may be added. */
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

    /** The address for people to read, without the password. */
    @Override
    public String toString() {
        return String.join(",", endpoints) + (master.isEmpty() ? "" : " (sentinels of " + master + ")");
    }
}
