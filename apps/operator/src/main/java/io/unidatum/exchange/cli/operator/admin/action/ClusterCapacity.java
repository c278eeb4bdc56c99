package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.memory.CapacityProfile;
import io.unidatum.exchange.cli.memory.ProcessReport;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The capacity of the exchange and the heaps of its nodes, as the nodes report them. */
public record ClusterCapacity(CapacityFacts facts, List<ProcessReport> nodes) {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * Polls the nodes until one reports a capacity that reflects the given journal sequence.
     *
     * @throws UserError if no node does so before the timeout.
     */
    public static ClusterCapacity read(final List<MemberEndpoints> members, final long minSequence) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        do {
            final List<ProcessReport> nodes = ProcessReport.ofNodes(members);
            final Optional<CapacityFacts> facts = ProcessReport.latestCapacity(nodes.stream()
                    .filter(node -> node.health().lastSequenceOr(0) >= minSequence)
                    .toList());
            if (facts.isPresent()) {
                return new ClusterCapacity(facts.get(), nodes);
            }
            LockSupport.parkNanos(PARK_NS);
        } while (System.nanoTime() - deadlineNs < 0);
        throw new UserError(
                "no node reports the exchange's capacity: check with 'exchange status' that they run this build");
    }

    /**
     * Sets the default limits, unless the exchange has limits already.
     *
     * @param sequence the journal sequence that the nodes must have reached.
     * @return whether it has set them.
     */
    public static boolean setDefaults(
            final OperatorClient client, final List<MemberEndpoints> members, final long sequence) {
        final ClusterCapacity before = read(members, sequence);
        if (before.facts.isLimited()) {
            return false;
        }
        final Capacity limits = before.defaults(before.profile());
        final CommandResult result = AdminAction.apply(client, AdminRequests.setCapacity(limits, "default limits"));
        // The next step may read the limits from the nodes.
        read(members, result.lastSequence());
        return true;
    }

    /** Returns a profile's limits for the present usage, as far as the encoding version in use allows them. */
    public Capacity defaults(final CapacityProfile profile) {
        return profile.limitsFor(facts.usage()).min(maximum());
    }

    /** The highest limits that the encoding version in use allows. */
    public Capacity maximum() {
        return Capacity.maximum(encodingVersion());
    }

    /** The encoding version in use, according to the node that is furthest ahead. */
    public int encodingVersion() {
        return nodes.stream()
                .mapToInt(node -> Objects.requireNonNullElse(node.health().encodingVersion(), 0))
                .max()
                .orElse(0);
    }

    /**
     * Returns the profile that suits the nodes. It is derived from their reports, because this command's own JVM may
     * run with a different profile.
     */
    public CapacityProfile profile() {
        final CapacityFacts large = facts.withLimits(CapacityProfile.SERVER.limits());
        final List<ProcessReport> known =
                nodes.stream().filter(ProcessReport::isHeapKnown).toList();
        final boolean isServer = !known.isEmpty()
                && known.stream().allMatch(node -> node.hasProfile(CapacityProfile.SERVER) && node.canHold(large));
        return isServer ? CapacityProfile.SERVER : CapacityProfile.SMALL;
    }
}
