package io.unidatum.exchange.runtime.http;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Resolves host names with the system's resolver, outside the event loops. Netty's own DNS client is not used, because
 * it keeps a UDP socket open on all addresses, whatever {@code BIND_HOST} is. Thread safe.
 */
public final class HostLookups {
    static final HostLookups SYSTEM = new HostLookups(InetAddress::getByName);

    /** Each name has at most one lookup in flight, so the configured names bound the number of threads. */
    private final Executor threads = Executors.newCachedThreadPool(task -> {
        final Thread thread = new Thread(task, "host-lookup");
        thread.setDaemon(true);
        return thread;
    });

    private final Map<String, CompletableFuture<InetAddress>> latest = new ConcurrentHashMap<>();
    private final Resolver resolver;

    /** Blocks until it has an address. */
    @FunctionalInterface
    interface Resolver {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    HostLookups(final Resolver resolver) {
        this.resolver = resolver;
    }

    /** Call this before the process starts Vert.x or resolves a name. */
    public static void configureProcess() {
        System.setProperty("vertx.disableDnsResolver", "true");
        // The JDK would keep an address for 30 s and a failure for 10 s, and so miss a restarted container.
        System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", "5");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }

    CompletableFuture<InetAddress> lookUp(final String host) {
        return latest.compute(host, (name, last) -> last == null || last.isDone() ? start(name) : last);
    }

    private CompletableFuture<InetAddress> start(final String host) {
        final CompletableFuture<InetAddress> address = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                address.complete(resolver.resolve(host));
            } catch (final UnknownHostException | RuntimeException ex) {
                address.completeExceptionally(ex);
            }
        });
        return address;
    }
}
