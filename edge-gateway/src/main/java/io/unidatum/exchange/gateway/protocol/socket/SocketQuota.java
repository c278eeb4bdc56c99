package io.unidatum.exchange.gateway.protocol.socket;

import io.micrometer.core.instrument.Counter;
import io.netty.util.NetUtil;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.runtime.Metrics;
import java.net.Inet6Address;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Object2IntCounterMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the sockets of one kind, in total and per client address. Thread safe. */
public final class SocketQuota {
    private static final Logger LOGGER = LoggerFactory.getLogger(SocketQuota.class);
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RETRY_AFTER_SECONDS = 5;
    private static final int IPV6_PREFIX_BYTES = 8;

    private final String kind;
    private final int limit;
    private final int limitPerAddress;
    private final Object2IntCounterMap<String> byAddress = new Object2IntCounterMap<>(0);
    private final Counter refusedAsFull;
    private final Counter refusedByAddress;
    private volatile int open;
    private long nextWarningNs = System.nanoTime();

    SocketQuota(final String kind, final int limit, final int limitPerAddress, final Metrics metrics) {
        this.kind = kind;
        this.limit = limit;
        this.limitPerAddress = limitPerAddress;
        metrics.gauge("exchange_gateway_sockets", "Open client sockets", this::open, "kind", kind);
        metrics.gauge("exchange_gateway_sockets_limit", "Limit of client sockets", () -> limit, "kind", kind);
        refusedAsFull = refusals(metrics, kind, "gateway");
        refusedByAddress = refusals(metrics, kind, "address");
    }

    static Counter refusals(final Metrics metrics, final String kind, final String reason) {
        return metrics.counter(
                "exchange_gateway_sockets_refused_total", "Sockets refused at a limit", "kind", kind, "reason", reason);
    }

    public int open() {
        return open;
    }

    /**
     * Counts a socket if there is room for it.
     *
     * @param address the client's address, or null if it is not known.
     * @param isCounted whether the total already includes the socket, because only its address is new.
     * @return the refusal, or null.
     */
    synchronized ApiError tryAdd(final String address, final boolean isCounted) {
        if (!isCounted && open >= limit) {
            return refuse(
                    refusedAsFull, 503, "this gateway has its maximum of " + limit + " connections: try again later");
        }
        if (address != null && byAddress.get(keyOf(address)) >= limitPerAddress) {
            return refuse(
                    refusedByAddress, 429, "one address may have " + limitPerAddress + " connections: close some");
        }
        add(address);
        return null;
    }

    synchronized void add(final String address) {
        open++;
        if (address != null) {
            byAddress.incrementAndGet(keyOf(address));
        }
    }

    synchronized void remove(final String address) {
        open--;
        if (address != null) {
            byAddress.decrementAndGet(keyOf(address));
        }
    }

    /** Logs at most once a second, so that a reconnecting client cannot flood the log. */
    private ApiError refuse(final Counter counter, final int status, final String message) {
        counter.increment();
        final long nowNs = System.nanoTime();
        if (nowNs - nextWarningNs >= 0) {
            nextWarningNs = nowNs + WARNING_INTERVAL_NS;
            LOGGER.warn("event={}_refused reason=\"{}\"", kind, message);
        }
        return new ApiError(status, "TOO_MANY_SOCKETS", message, RETRY_AFTER_SECONDS, null);
    }

    /** An IPv6 client usually has a whole /64 network, which therefore counts as one address. */
    private static String keyOf(final String address) {
        return NetUtil.createInetAddressFromIpAddressString(address) instanceof Inet6Address ipv6
                        && !address.contains(".")
                ? HexFormat.of().formatHex(ipv6.getAddress(), 0, IPV6_PREFIX_BYTES)
                : address;
    }
}
