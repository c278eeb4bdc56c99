package io.unidatum.exchange.webhooks;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Looks up host names. May block. */
@FunctionalInterface
public interface Resolver {
    /** All addresses of a name, the preferred one first. */
    InetAddress[] resolve(String host) throws UnknownHostException;
}
