package io.unidatum.exchange.cli.running;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks before a start that all ports are free, and names the setting of one that is not. */
public final class RequiredPorts {
    private final List<RequiredPort> needs = new ArrayList<>();

    private record RequiredPort(String host, int port, boolean udp, String setting) {}

    public RequiredPorts tcp(final String host, final int port, final String setting) {
        needs.add(new RequiredPort(host, port, false, setting));
        return this;
    }

    public RequiredPorts udp(final String host, final int port, final String setting) {
        needs.add(new RequiredPort(host, port, true, setting));
        return this;
    }

    /** Adds the ports of a cluster member. */
    public RequiredPorts member(final MemberEndpoints member) {
        for (int port = member.firstPort(); port < member.statusPort(); port++) {
            udp(member.host(), port, "CLUSTER_BASE_PORT");
        }
        udp(member.host(), member.liveFramesPort(), "CLUSTER_BASE_PORT");
        return tcp(member.host(), member.statusPort(), "CLUSTER_BASE_PORT");
    }

    /**
     * Binds and releases each port.
     *
     * @throws UserError if a port is configured twice or is in use; the message names the port and its setting.
     */
    public void run() {
        final Map<String, String> settings = new HashMap<>();
        for (final RequiredPort need : needs) {
            final String key = (need.udp ? "udp " : "tcp ") + need.port;
            final String other = settings.putIfAbsent(key, need.setting);
            if (other != null) {
                throw new UserError("port " + need.port + " is set twice, by " + other + " and by " + need.setting
                        + ": change one of them");
            }
        }
        needs.forEach(RequiredPorts::bind);
    }

    /**
     * Returns whether the host is a local address. A node that PROCESS_WRAPPER runs in a separate network has an
     * address that cannot be bound here.
     */
    public static boolean isLocalAddress(final String host) {
        try {
            final InetAddress address = InetAddress.getByName(host);
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (final IOException ex) {
            // The port check reports an unresolvable host.
            return true;
        }
    }

    private static void bind(final RequiredPort need) {
        final InetSocketAddress address = new InetSocketAddress(need.host, need.port);
        if (address.isUnresolved()) {
            throw new UserError("BIND_HOST=" + need.host + " is not known on this machine");
        }
        try {
            if (need.udp) {
                new DatagramSocket(address).close();
            } else {
                bindTcp(address);
            }
        } catch (final IOException ex) {
            throw new UserError("port " + need.port + " on " + need.host + " is taken: stop what uses it, or set "
                    + need.setting + " to another");
        }
    }

    /** Returns the given port if it is free, otherwise a free ephemeral port. */
    public static int portOrEphemeral(final String host, final int port) {
        try {
            return bindTcp(new InetSocketAddress(host, port));
        } catch (final IOException taken) {
            try {
                return bindTcp(new InetSocketAddress(host, 0));
            } catch (final IOException ex) {
                // The error is reported when the port is checked or bound.
                return port;
            }
        }
    }

    private static int bindTcp(final InetSocketAddress address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            // Set SO_REUSEADDR as the servers do, so that connections in TIME_WAIT do not block the port.
            socket.setReuseAddress(true);
            socket.bind(address, 1);
            return socket.getLocalPort();
        }
    }
}
