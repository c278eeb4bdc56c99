package io.unidatum.exchange.node;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.BitSet;
import java.util.Random;

/**
 * Allocates ports below the ephemeral range, so that the operating system cannot reassign a port while a test restarts
 * its server. For the same reason, concurrent test processes use disjoint ranges. Thread safe.
 */
public final class FreePorts {
    private static final String HOST = "127.0.0.1";
    private static final int PORTS_PER_FORK = 1_000;
    private static final int FORKS_PER_LANE = 2;
    private static final int FORK = Integer.getInteger("test.lane", 0) * FORKS_PER_LANE
            + (Integer.getInteger("test.fork", 1) - 1) % FORKS_PER_LANE;
    private static final int FIRST = 12_000 + FORK * PORTS_PER_FORK;
    private static final int LAST = FIRST + PORTS_PER_FORK;
    private static final int ATTEMPTS = 200;

    private static final int BLOCK = MemberEndpoints.PORTS_PER_MEMBER;
    private static final BitSet RESERVED = new BitSet();

    /**
     * The next port to try. Each process starts at a random offset and cycles through its range. Port blocks are
     * aligned, because a member binds some of its ports only occasionally, and a block that overlapped only those ports
     * would appear to be free.
     */
    private static int next = FIRST + BLOCK * new Random().nextInt(PORTS_PER_FORK / BLOCK);

    private FreePorts() {}

    /** Returns a base port from which all ports for the given number of members are free. */
    public static synchronized int basePort(final int members) {
        final int count = members * BLOCK;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            final int base = next + count > LAST ? FIRST : next;
            next = base + count;
            if (RESERVED.get(base, base + count).isEmpty() && areFree(base, count)) {
                return base;
            }
        }
        throw new IllegalStateException("no " + count + " free ports in a row");
    }

    /** Like {@link #basePort}, but withholds the ports until their release, even while nothing is bound to them. */
    static synchronized int reserve(final int members) {
        final int base = basePort(members);
        RESERVED.set(base, base + members * BLOCK);
        return base;
    }

    static synchronized void release(final int base, final int members) {
        RESERVED.clear(base, base + members * BLOCK);
    }

    private static boolean areFree(final int base, final int count) {
        for (int port = base; port < base + count; port++) {
            try (ServerSocket tcp = new ServerSocket();
                    DatagramSocket udp = new DatagramSocket(null)) {
                tcp.bind(new InetSocketAddress(HOST, port));
                udp.bind(new InetSocketAddress(HOST, port));
            } catch (final IOException ex) {
                return false;
            }
        }
        return true;
    }
}
