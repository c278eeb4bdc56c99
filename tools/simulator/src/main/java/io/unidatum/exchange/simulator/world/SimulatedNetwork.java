package io.unidatum.exchange.simulator.world;

import java.net.BindException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Carries datagrams between simulated sockets. A port number belongs to one socket across all machines. */
public final class SimulatedNetwork {
    private static final int FIRST_FREE_PORT = 30_000;
    private static final int FREE_PORTS = 30_000;
    private static final long LATENCY_NS = 100_000;

    /** The fraction of packets that are lost. The same fraction is duplicated. */
    public double loss;

    /** The maximum random delay of a packet, which causes reordering. */
    public long jitterNs;

    final Map<Integer, UdpSocket> sockets = new TreeMap<>();

    private final Map<Link, Long> cutUntilNs = new HashMap<>();
    private final Map<Integer, SimulatedMachine> owners = new HashMap<>();
    private final List<Impairment> impairments = new ArrayList<>();
    private final World world;
    private final SplittableRandom random;
    private int portsGiven;
    private long packets;

    SimulatedNetwork(final World world, final SplittableRandom random) {
        this.world = world;
        this.random = random;
    }

    /** Drops all packets from one machine to another for a time. */
    public void cut(final SimulatedMachine from, final SimulatedMachine to, final long durationNs) {
        cutUntilNs.merge(new Link(from, to), world.scheduler.nowNs() + durationNs, Math::max);
    }

    /** Drops a fraction of the packets that other machines send to some ports, and delays the rest. */
    public Obstacle impair(final Set<Integer> ports, final double lostShare, final long delayNs) {
        final Impairment impairment = new Impairment(ports, lostShare, delayNs);
        impairments.add(impairment);
        return () -> impairments.remove(impairment);
    }

    /** Ends all cuts and impairments. */
    public void heal() {
        impairments.clear();
        cutUntilNs.clear();
    }

    /** The number of packets sent so far. */
    public long packets() {
        return packets;
    }

    boolean reaches(final SimulatedMachine from, final SimulatedMachine to) {
        return from == to || cutUntilNs.getOrDefault(new Link(from, to), 0L) <= world.scheduler.nowNs();
    }

    int bind(final UdpSocket socket, final int wanted) throws BindException {
        int port = wanted;
        while (port == 0 || wanted == 0 && sockets.containsKey(port)) {
            port = FIRST_FREE_PORT + portsGiven++ % FREE_PORTS;
        }
        if (sockets.putIfAbsent(port, socket) != null) {
            throw new BindException("Address already in use");
        }
        owners.put(port, socket.host.machine);
        return port;
    }

    /** The machine that last bound a port. */
    SimulatedMachine ownerOf(final int port) {
        return owners.get(port);
    }

    void closeAll(final Host host) {
        sockets.values().removeIf(socket -> socket.host == host);
    }

    int send(final int fromPort, final int toPort, final ByteBuffer buffer) {
        final byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        packets++;
        world.addToHash(world.scheduler.nowNs());
        world.addToHash((long) toPort << Integer.SIZE ^ Arrays.hashCode(bytes));
        final SimulatedMachine from = World.host().machine;
        final UdpSocket target = sockets.get(toPort);
        if (target != null && reaches(from, target.host.machine)) {
            final boolean isLocal = from == target.host.machine;
            long latencyNs = LATENCY_NS;
            for (final Impairment impairment : impairments) {
                if (!isLocal && impairment.ports().contains(toPort)) {
                    if (random.nextDouble() < impairment.lostShare()) {
                        return bytes.length;
                    }
                    latencyNs += impairment.delayNs();
                }
            }
            final double fate = isLocal ? 1 : random.nextDouble();
            for (int copies = fate < loss ? 0 : fate < 2 * loss ? 2 : 1; copies > 0; copies--) {
                final long delayNs = isLocal ? 0 : latencyNs + random.nextLong(jitterNs + 1);
                world.scheduler.after(delayNs, () -> arrive(fromPort, toPort, bytes));
            }
        }
        return bytes.length;
    }

    /** Lists the sockets and their queued bytes in the format of {@code /proc/net/udp}. */
    List<String> table() {
        final List<String> lines = new ArrayList<>();
        sockets.forEach((port, socket) -> lines.add("0: 0:%04X 0:0 07 0:%X".formatted(port, socket.unreadBytes)));
        return lines;
    }

    private void arrive(final int fromPort, final int toPort, final byte[] bytes) {
        final UdpSocket target = sockets.get(toPort);
        if (target != null) {
            target.arrive(fromPort, bytes);
        }
    }

    private record Impairment(Set<Integer> ports, double lostShare, long delayNs) {}

    private record Link(SimulatedMachine from, SimulatedMachine to) {}
}
