package io.unidatum.exchange.gateway;

import com.sun.management.UnixOperatingSystemMXBean;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import java.lang.management.ManagementFactory;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the connection limits within the process's limit of open files. Otherwise clients could take the descriptors
 * that the gateway needs to reach the cluster and PostgreSQL.
 */
final class OpenFileLimit {
    private static final Logger LOGGER = LoggerFactory.getLogger(OpenFileLimit.class);

    /** File descriptors reserved for jars, Aeron, the databases, and connections that are being refused. */
    private static final int RESERVED_FILES = 768;

    private OpenFileLimit() {}

    static void apply(final GatewayContext ctx) {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            apply(ctx, unix.getMaxFileDescriptorCount());
        }
    }

    /** Lowers all connection limits in proportion if they do not fit. A negative maximum means unlimited. */
    static void apply(final GatewayContext ctx, final long maxFiles) {
        final ConnectionLimits limits = ctx.connections;
        // For each session, one more connection may be waiting to log on.
        final long sockets = limits.maxWebSockets + limits.maxRestConnections + 2L * ctx.maxSessions();
        if (maxFiles < 0 || sockets + RESERVED_FILES <= maxFiles) {
            return;
        }
        final long available = Math.max(maxFiles - RESERVED_FILES, maxFiles / 4);
        final IntUnaryOperator scale = limit -> (int) Math.min(limit, Math.max(1, limit * available / sockets));
        limits.maxWebSockets = scale.applyAsInt(limits.maxWebSockets);
        limits.maxRestConnections = scale.applyAsInt(limits.maxRestConnections);
        ctx.binary.maxSessions = scale.applyAsInt(ctx.binary.maxSessions);
        ctx.binary.maxMarketDataSessions = scale.applyAsInt(ctx.binary.maxMarketDataSessions);
        ctx.fix.maxSessions = scale.applyAsInt(ctx.fix.maxSessions);
        LOGGER.warn(
                "event=connection_limits_lowered websockets={} rest={} reason=\"the process may open {} files, but "
                        + "the limits need {}: raise 'ulimit -n' (LimitNOFILE)\"",
                limits.maxWebSockets,
                limits.maxRestConnections,
                maxFiles,
                sockets + RESERVED_FILES);
    }
}
