package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.List;
import java.util.Objects;

/** Checks that the nodes have identical state by comparing the checksums of their latest snapshots. */
final class SnapshotHashes {
    private SnapshotHashes() {}

    /**
     * Describes the hash on which the nodes agree.
     *
     * @param nodes the health of each node that has completed a snapshot.
     * @throws UserError if these are no majority, or if two snapshots of the same log position differ.
     */
    static String compare(final List<NodeHealth> nodes, final int members) {
        if (nodes.isEmpty()) {
            throw new UserError("no node has completed the snapshot that the hash needs: check their logs");
        }
        final NodeHealth first = nodes.get(0);
        final List<NodeHealth> compared = nodes.stream()
                .filter(node -> Objects.equals(
                        node.snapshot().snapshotPosition(), first.snapshot().snapshotPosition()))
                .toList();
        if (compared.stream().anyMatch(node -> !hash(node).equals(hash(first)))) {
            throw new UserError("the nodes' states differ: "
                    + compared.stream()
                            .map(node -> "node " + node.memberId() + " has " + hash(node))
                            .toList() + ". Keep their data folders, and replace the node that is in the minority");
        }
        if (2 * compared.size() <= members) {
            throw new UserError("only " + compared.size() + " of " + members + " nodes can be compared, with the hash "
                    + hash(first) + ": check the others' logs and status ports");
        }
        return String.format(
                "%s (sequence %d)%n  from a snapshot, the same on %d of %d nodes",
                hash(first),
                Objects.requireNonNullElse(first.snapshot().snapshotSequence(), 0L),
                compared.size(),
                members);
    }

    private static String hash(final NodeHealth node) {
        return Objects.toString(node.snapshot().snapshotHash(), "");
    }
}
