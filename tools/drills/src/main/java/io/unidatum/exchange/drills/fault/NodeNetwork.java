package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A virtual network that gives each node its own namespace and address, linked by a veth pair to a bridge in a further
 * namespace. All other processes stay in the host's namespace, which is also linked to the bridge. The second gateway
 * has an address of its own there, so that it can be cut off. Requires Linux,
 * {@code ip} and root privileges. Not thread safe.
 */
public final class NodeNetwork implements AutoCloseable {
    /** The copy of the gateway that can be cut off. */
    static final int GATEWAY_COPY = 1;

    private static final int OWN_NUMBER = 254;
    private static final int GATEWAY_NUMBER = 253;
    /** An unused MAC address; frames sent to it are dropped. */
    private static final String UNUSED_MAC = "02:00:00:00:00:99";

    private final String name =
            "x" + Integer.toString(ThreadLocalRandom.current().nextInt(1 << 20), 36);
    private final String prefix = "10.2" + ThreadLocalRandom.current().nextInt(10, 50) + "."
            + ThreadLocalRandom.current().nextInt(1, 250) + ".";

    private NodeNetwork() {}

    /**
     * Creates the network, which the caller must close.
     *
     * @throws IllegalStateException if a set-up command fails.
     */
    public static NodeNetwork create() {
        final NodeNetwork network = new NodeNetwork();
        try {
            network.make();
        } catch (final IllegalStateException ex) {
            network.close();
            throw ex;
        }
        return network;
    }

    /** Returns the reason that network namespaces are unsupported, or empty if they work. */
    public static Optional<String> unavailableReason() {
        try {
            create().close();
            return Optional.empty();
        } catch (final IllegalStateException ex) {
            return Optional.of("network namespaces cannot be used here: " + ex.getMessage());
        }
    }

    /** The settings of an exchange whose nodes are in this network. */
    public Map<String, String> settings() {
        final Map<String, String> settings = new HashMap<>();
        settings.put("BIND_HOST", address(OWN_NUMBER));
        // Without TLS, the binary port would stay closed on this private address, which is not a loopback address.
        settings.put("BINARY_TLS_BY_PROXY", "true");
        settings.put(
                "CLUSTER_HOSTS",
                IntStream.range(0, RunningExchange.NODES.size())
                        .mapToObj(this::addressOf)
                        .collect(Collectors.joining(",")));
        return settings;
    }

    /** Moves the exchange's nodes into their namespaces at their next start. */
    public void place(final RunningExchange exchange) {
        for (int member = 0; member < RunningExchange.NODES.size(); member++) {
            exchange.processes()
                    .startBy(
                            RunningExchange.NODES.get(member),
                            "ip netns exec " + namespace(member),
                            Map.of("BIND_HOST", addressOf(member), "OWN_HOST", addressOf(member)));
        }
        exchange.processes().addSettings("gateway-" + GATEWAY_COPY, Map.of("OWN_HOST", address(GATEWAY_NUMBER)));
    }

    /** Drops all packets from one node to another, in that direction only. */
    void cut(final int from, final int to) {
        drop(from, addressOf(to));
    }

    /** Reverses {@link #cut}. */
    void join(final int from, final int to) {
        deliver(from, addressOf(to));
    }

    /** Drops all packets from the nodes to the second gateway, or delivers them again. */
    void cutGateway(final boolean isCut) {
        for (int member = 0; member < RunningExchange.NODES.size(); member++) {
            if (isCut) {
                drop(member, address(GATEWAY_NUMBER));
            } else {
                deliver(member, address(GATEWAY_NUMBER));
            }
        }
    }

    /** Sets a node's link up or down. */
    void plug(final int member, final boolean in) {
        within(name + "-s", "ip link set " + name + member + " " + (in ? "up" : "down"));
    }

    /**
     * Limits a node's link to {@code kilobits} per second in both directions. Excess packets are queued, and dropped if
     * their delay would exceed {@code maxMillis}.
     */
    void narrow(final int member, final int kilobits, final int maxMillis) {
        final String filter = " root tbf rate " + kilobits + "kbit burst 16kb latency " + maxMillis + "ms";
        within(namespace(member), "tc qdisc replace dev eth" + filter);
        within(name + "-s", "tc qdisc replace dev " + name + member + filter);
    }

    /** Removes a node's bandwidth limit. */
    void widen(final int member) {
        within(namespace(member), "tc qdisc del dev eth root");
        within(name + "-s", "tc qdisc del dev " + name + member + " root");
    }

    @Override
    public void close() {
        ExternalCommands.tryToRun("ip link del " + name + "own");
        for (int member = 0; member < RunningExchange.NODES.size(); member++) {
            ExternalCommands.tryToRun("ip netns del " + namespace(member));
        }
        ExternalCommands.tryToRun("ip netns del " + name + "-s");
    }

    private void make() {
        final String bridge = name + "-s";
        ExternalCommands.run("ip netns add " + bridge);
        within(bridge, "ip link add switch type bridge");
        within(bridge, "ip link set switch up");
        for (int member = 0; member < RunningExchange.NODES.size(); member++) {
            ExternalCommands.run("ip netns add " + namespace(member));
            within(bridge, "ip link add " + name + member + " type veth peer name eth netns " + namespace(member));
            within(bridge, "ip link set " + name + member + " master switch up");
            within(namespace(member), "ip addr add " + addressOf(member) + "/24 dev eth");
            within(namespace(member), "ip link set eth up");
            within(namespace(member), "ip link set lo up");
        }
        ExternalCommands.run("ip link add " + name + "own type veth peer name own netns " + bridge);
        within(bridge, "ip link set own master switch up");
        ExternalCommands.run("ip addr add " + address(OWN_NUMBER) + "/24 dev " + name + "own");
        ExternalCommands.run("ip addr add " + address(GATEWAY_NUMBER) + "/24 dev " + name + "own");
        ExternalCommands.run("ip link set " + name + "own up");
    }

    private void drop(final int from, final String address) {
        within(namespace(from), "ip neigh replace " + address + " lladdr " + UNUSED_MAC + " nud permanent dev eth");
    }

    private void deliver(final int from, final String address) {
        within(namespace(from), "ip neigh del " + address + " dev eth");
    }

    private static void within(final String namespace, final String words) {
        ExternalCommands.run("ip netns exec " + namespace + " " + words);
    }

    private String namespace(final int member) {
        return name + "-" + member;
    }

    private String addressOf(final int member) {
        return address(member + 1);
    }

    private String address(final int number) {
        return prefix + number;
    }
}
