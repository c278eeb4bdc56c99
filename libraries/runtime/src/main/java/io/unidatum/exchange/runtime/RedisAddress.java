package io.unidatum.exchange.runtime;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.resource.ClientResources;
import io.netty.resolver.DefaultAddressResolverGroup;
import java.io.File;
import java.time.Duration;
import java.util.List;

/**
 * The address of a Redis server, or of sentinels that are queried for the current master on each connect. Immutable.
 *
 * @param endpoints HOST:PORT of the server, or of each sentinel.
 * @param master the master's name in the sentinels; empty if sentinels are not used.
 * @param login at the server.
 * @param sentinelLogin at the sentinels, which have users of their own.
 * @param caFile a PEM file of trusted CA certificates; empty for the JVM's trust store.
 */
public record RedisAddress(
        List<String> endpoints, String master, Login login, Login sentinelLogin, boolean tls, String caFile) {
    private static final int MIN_THREADS = 2;

    /**
     * The credentials for a server or a sentinel.
     *
     * @param user an ACL user; empty for the default user.
     * @param password empty to connect without logging in.
     */
    public record Login(String user, String password) {
        public static final Login NONE = new Login("", "");

        private RedisURI.Builder applyTo(final RedisURI.Builder uri) {
            if (password.isEmpty()) {
                return uri;
            }
            return user.isEmpty()
                    ? uri.withPassword(password.toCharArray())
                    : uri.withAuthentication(user, password.toCharArray());
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return user.isEmpty() ? "default" : user;
        }
    }

    public RedisAddress {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty() || endpoints.size() > 1 && master.isEmpty()) {
            throw new IllegalArgumentException("Redis: one server, or sentinels and the master's name, are needed");
        }
    }

    /** A single server without a password. */
    public static RedisAddress of(final String host, final int port) {
        return new RedisAddress(List.of(host + ":" + port), "", Login.NONE, Login.NONE, false, "");
    }

    /** Returns this address with another login at the server. */
    public RedisAddress withLogin(final String user, final String password) {
        return new RedisAddress(endpoints, master, new Login(user, password), sentinelLogin, tls, caFile);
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
                uri.withSentinel(sentinelLogin
                        .applyTo(RedisURI.Builder.redis(host, port))
                        .withSsl(tls)
                        .build());
            }
        }
        if (!master.isEmpty()) {
            uri.withSentinelMasterId(master);
        }
        return login.applyTo(uri).withSsl(tls).withTimeout(timeout).build();
    }

    /**
     * Returns a builder of a client's threads, which the caller must shut down. They use the system's resolver, because
     * Netty's DNS client keeps a UDP socket open on all addresses.
     */
    public static ClientResources.Builder resources() {
        return ClientResources.builder()
                .ioThreadPoolSize(MIN_THREADS)
                .computationThreadPoolSize(MIN_THREADS)
                .addressResolverGroup(DefaultAddressResolverGroup.INSTANCE);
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

    /** Describes a failure to connect or to log in, and names the settings to check. */
    public String explain(final Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        final String settings = master.isEmpty()
                ? "that it runs, REDIS_HOST, REDIS_USER and the password"
                : "that they run, REDIS_SENTINELS, REDIS_USER, REDIS_SENTINEL_USER and both passwords";
        return this + " cannot be used: " + cause.getMessage() + ". Check " + settings;
    }

    /** Returns a human-readable address without the password. */
    @Override
    public String toString() {
        return String.join(",", endpoints) + (master.isEmpty() ? "" : " (sentinels of " + master + ")");
    }
}
