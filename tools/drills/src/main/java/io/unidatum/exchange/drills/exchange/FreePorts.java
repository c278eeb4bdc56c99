package io.unidatum.exchange.drills.exchange;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds consecutive free ports below the ephemeral range. Parallel test JVMs use disjoint ranges, so that a stopped
 * process finds its ports still free when it restarts.
 */
public final class FreePorts {
    private static final int PORTS_PER_FORK = 1_000;
    private static final int FORKS_PER_LANE = 2;

    /** The number of the test JVM, or 0 outside tests. */
    private static final int FORK = Integer.getInteger("test.fork", 0);

    private static final int LOWEST = FORK == 0
            ? 12_000
            : 22_000
                    + (Integer.getInteger("test.lane", 0) * FORKS_PER_LANE + (FORK - 1) % FORKS_PER_LANE)
                            * PORTS_PER_FORK;
    private static final int HIGHEST = FORK == 0 ? 32_000 : LOWEST + PORTS_PER_FORK;
    private static final int ATTEMPTS = 200;

    private FreePorts() {}

    /** Returns the first of {@code count} consecutive ports that are free for both TCP and UDP. */
    public static int contiguous(final int count) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            final int first = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST - count);
            boolean free = true;
            for (int port = first; free && port < first + count; port++) {
                free = isFree(port);
            }
            if (free) {
                return first;
            }
        }
        throw new IllegalStateException("no " + count + " free ports in a row");
    }

    private static boolean isFree(final int port) {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket tcp = new ServerSocket();
                DatagramSocket udp = new DatagramSocket(null)) {
            tcp.bind(new InetSocketAddress(loopback, port));
            udp.bind(new InetSocketAddress(loopback, port));
            return true;
        } catch (final IOException ex) {
            return false;
        }
    }
}
