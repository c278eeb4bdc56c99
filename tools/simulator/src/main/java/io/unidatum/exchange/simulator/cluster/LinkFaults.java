package io.unidatum.exchange.simulator.cluster;

import io.unidatum.exchange.simulator.world.ConsensusMessage;
import io.unidatum.exchange.simulator.world.Obstacle;
import io.unidatum.exchange.simulator.world.SimulatedMachine;
import io.unidatum.exchange.simulator.world.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Injects network faults between groups of nodes. */
final class LinkFaults {
    /** The log and catch-up ports, as offsets from a member's first port. */
    static final Set<Integer> LOG_PORTS = Set.of(3, 4);

    private final SimulatedCluster cluster;
    private final World world;

    LinkFaults(final SimulatedCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
    }

    /** Cuts a group off from all other nodes, until {@link #reconnect()}. */
    void isolate(final List<SimulatedNode> group) {
        cluster.onFault(group + " cut off");
        for (final SimulatedNode inside : group) {
            for (final SimulatedNode outside : cluster.except(group)) {
                world.network.cut(inside.machine, outside.machine, Long.MAX_VALUE / 2);
                world.network.cut(outside.machine, inside.machine, Long.MAX_VALUE / 2);
            }
        }
    }

    /** Drops all packets from the nodes to the clients for a time, while commands still arrive. */
    void silence(final long durationMs) {
        cluster.onFault("the clients receive nothing for " + durationMs + " ms");
        for (final SimulatedNode node : cluster.nodes) {
            world.network.cut(node.machine, cluster.clientMachine, TimeUnit.MILLISECONDS.toNanos(durationMs));
        }
    }

    /** Stops the log from reaching some nodes, while consensus messages still flow. */
    Obstacle stallLog(final List<SimulatedNode> receivers) {
        return impair(receivers, LOG_PORTS, 1, 0);
    }

    Obstacle impair(
            final List<SimulatedNode> receivers, final Set<Integer> ports, final double lostShare, final long delayMs) {
        cluster.onFault(
                "ports " + ports + " of " + receivers + " lose " + lostShare + " and lag by " + delayMs + " ms");
        final Set<Integer> numbers = new HashSet<>();
        receivers.forEach(
                node -> ports.forEach(port -> numbers.add(node.endpoints().firstPort() + port)));
        return world.network.impair(numbers, lostShare, TimeUnit.MILLISECONDS.toNanos(delayMs));
    }

    /** Blocks each link at its first message of one of the given types. An empty list matches any type. */
    Obstacle hold(final List<SimulatedNode> from, final List<SimulatedNode> to, final ConsensusMessage.Type... types) {
        return world.messages.hold(select("held", from, to, List.of(types)));
    }

    /** Drops the messages of the given types. An empty list matches any type. */
    Obstacle drop(final List<SimulatedNode> from, final List<SimulatedNode> to, final ConsensusMessage.Type... types) {
        return world.messages.drop(select("dropped", from, to, List.of(types)));
    }

    /** Removes all packet-level faults. Message-level holds and drops remain. */
    void reconnect() {
        world.network.heal();
    }

    void heal() {
        reconnect();
        world.messages.heal();
    }

    private Predicate<ConsensusMessage> select(
            final String fate,
            final List<SimulatedNode> from,
            final List<SimulatedNode> to,
            final List<ConsensusMessage.Type> types) {
        cluster.onFault((types.isEmpty() ? "messages" : types) + " from " + from + " to " + to + " " + fate);
        final List<SimulatedMachine> senders =
                from.stream().map(node -> node.machine).toList();
        final List<SimulatedMachine> receivers =
                to.stream().map(node -> node.machine).toList();
        return message -> senders.contains(message.from())
                && receivers.contains(message.to())
                && (types.isEmpty() || types.contains(message.type()));
    }
}
