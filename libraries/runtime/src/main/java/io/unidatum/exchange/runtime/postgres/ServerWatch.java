package io.unidatum.exchange.runtime.postgres;

import io.unidatum.exchange.runtime.Daemons;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends calls that wait for a server whose host has vanished, and leaves slow calls alone.
 *
 * <p>TCP keep-alive covers only an idle socket. A request that is sent to a lost host is retransmitted for a quarter of
 * an hour, and Java cannot set TCP_USER_TIMEOUT. So while a call is blocked, this class checks on a new connection that
 * the same server is still there. Its thread runs only while sockets are open. Thread safe.
 */
final class ServerWatch {
    private static final Logger LOGGER = LoggerFactory.getLogger(ServerWatch.class);

    /** How many intervals a server may be unreachable before its calls are ended. */
    private static final int UNREACHABLE_INTERVALS = 4;

    /** The identity of each socket's server. The keys are weak, so that the driver can still clean up a leak. */
    private final Map<WatchedSocket, String> sockets = new WeakHashMap<>();

    private final String address;
    private final Identity identity;
    private final long intervalNs;
    private boolean isRunning;

    /** Identifies the server that currently accepts connections at the address. */
    @FunctionalInterface
    interface Identity {
        String read() throws SQLException;
    }

    ServerWatch(final String address, final Identity identity, final Duration interval) {
        this.address = address;
        this.identity = identity;
        this.intervalNs = interval.toNanos();
    }

    synchronized void add(final WatchedSocket socket, final String server) {
        sockets.put(socket, server);
        if (!isRunning) {
            isRunning = true;
            Daemons.start("postgres-watch", this::run);
        }
    }

    private void run() {
        long trustedNs = System.nanoTime();
        int failures = 0;
        while (hasOpenSockets()) {
            LockSupport.parkNanos(intervalNs);
            final Map<WatchedSocket, String> blocked = blockedSockets();
            if (blocked.isEmpty() || checkServer(blocked)) {
                trustedNs = System.nanoTime();
                failures = 0;
            } else if (++failures > 1 && System.nanoTime() - trustedNs >= UNREACHABLE_INTERVALS * intervalNs) {
                // One failure is never enough, because this process may have been paused during the check.
                blocked.keySet().forEach(socket -> abort(socket, "the server is unreachable"));
            }
        }
    }

    /** Ends the calls to a server that has been replaced. Returns false if no server responds. */
    private boolean checkServer(final Map<WatchedSocket, String> blocked) {
        try {
            final String current = identity.read();
            blocked.forEach((socket, server) -> {
                if (!server.equals(current)) {
                    abort(socket, "the server was restarted or replaced");
                }
            });
            return true;
        } catch (final SQLException ex) {
            // An error such as "too many clients" comes from a live server.
            return !PostgresServers.isUnreachable(ex);
        }
    }

    private synchronized boolean hasOpenSockets() {
        sockets.keySet().removeIf(WatchedSocket::isClosed);
        isRunning = !sockets.isEmpty();
        return isRunning;
    }

    private synchronized Map<WatchedSocket, String> blockedSockets() {
        final Map<WatchedSocket, String> blocked = new HashMap<>(sockets);
        blocked.keySet().removeIf(socket -> socket.blockedNs() < intervalNs);
        return blocked;
    }

    private void abort(final WatchedSocket socket, final String reason) {
        if (socket.blockedNs() >= intervalNs) {
            LOGGER.warn("event=postgres_call_ended server={} reason=\"{}\"", address, reason);
            CloseHelper.quietClose(socket);
        }
    }
}
