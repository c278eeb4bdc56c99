package io.unidatum.exchange.runtime.http;

import java.security.Security;

/** Configures how a process resolves host names. */
public final class HostLookups {
    private HostLookups() {}

    /** Call this before the process starts Vert.x or resolves a name. */
    public static void configureProcess() {
        // Netty's own DNS client would keep a UDP socket open on all addresses, whatever BIND_HOST is.
        System.setProperty("vertx.disableDnsResolver", "true");
        // The JDK would keep an address for 30 s and a failure for 10 s, and so miss a restarted container.
        System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", "5");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
