package io.unidatum.exchange.node;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.List;

/** Checks before start-up that a member's ports are free, so that a conflict produces a clear error message. */
final class PortCheck {
    private PortCheck() {}

    /**
     * Checks the UDP ports of a member.
     *
     * @throws NodeStartException if one cannot be bound.
     */
    static void check(final MemberEndpoints endpoints) {
        final List<String> addresses = List.of(
                endpoints.archiveControl(),
                endpoints.ingress(),
                endpoints.consensus(),
                endpoints.log(),
                endpoints.catchup(),
                endpoints.replication(),
                endpoints.liveFrames());
        for (final String address : addresses) {
            final int colon = address.lastIndexOf(':');
            final String host = address.substring(0, colon);
            final int port = Integer.parseInt(address.substring(colon + 1));
            final InetSocketAddress socketAddress = new InetSocketAddress(host, port);
            if (socketAddress.isUnresolved()) {
                throw new NodeStartException(
                        "the cluster host '" + host + "' is unknown: correct the list of cluster hosts", null);
            }
            try (DatagramSocket socket = new DatagramSocket(null)) {
                socket.bind(socketAddress);
            } catch (final IOException ex) {
                throw new NodeStartException(
                        "UDP port " + address + " cannot be bound (" + ex.getMessage()
                                + "): stop the process that uses it, or set CLUSTER_BASE_PORT or BIND_HOST to "
                                + "another one",
                        ex);
            }
        }
    }
}
