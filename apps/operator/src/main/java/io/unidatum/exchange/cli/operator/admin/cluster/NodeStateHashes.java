package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Checks that the nodes have identical state by comparing their snapshots' checksums, or their recorded hashes. */
final class NodeStateHashes {
    private NodeStateHashes() {}

    /**
     * Describes the hash that the nodes have recorded in their journals.
     *
     * @param hashes by member id; not empty.
     * @throws UserError if these nodes are no majority, or if two hashes differ.
     */
    static String compareRecorded(final Map<Integer, Long> hashes, final long sequence, final int members) {
        final Map<Integer, String> texts = new TreeMap<>();
        hashes.forEach((member, hash) -> texts.put(member, HexFormat.of().toHexDigits(hash)));
        final String line = requireAgreement(texts, members) + " (sequence " + sequence + ")";
        return hashes.size() == members
                ? line
                : String.format("%s%n  the same on %d of %d nodes", line, hashes.size(), members);
    }

    /**
     * Describes the hash on which the nodes' snapshots agree.
     *
     * @param nodes the health of each node that has completed a snapshot.
     * @throws UserError if these are no majority, or if two snapshots of the same log position differ.
     */
    static String compare(final List<NodeHealth> nodes, final int members) {
        if (nodes.isEmpty()) {
            throw new UserError("no node has completed the snapshot that the hash needs: check their logs");
        }
        final NodeHealth first = nodes.get(0);
        final Map<Integer, String> compared = new TreeMap<>();
        for (final NodeHealth node : nodes) {
            if (Objects.equals(
                    node.snapshot().snapshotPosition(), first.snapshot().snapshotPosition())) {
                compared.put(node.memberId(), Objects.toString(node.snapshot().snapshotHash(), ""));
            }
        }
        return String.format(
                "%s (sequence %d)%n  from a snapshot, the same on %d of %d nodes",
                requireAgreement(compared, members),
                Objects.requireNonNullElse(first.snapshot().snapshotSequence(), 0L),
                compared.size(),
                members);
    }

    private static String requireAgreement(final Map<Integer, String> hashes, final int members) {
        final String hash = hashes.values().iterator().next();
        if (!hashes.values().stream().allMatch(hash::equals)) {
            throw new UserError("the nodes' states differ: "
                    + hashes.entrySet().stream()
                            .map(node -> "node " + node.getKey() + " has " + node.getValue())
                            .toList()
                    + ". Keep their data folders, and replace the node that is in the minority");
        }
        if (2 * hashes.size() <= members) {
            throw new UserError("only " + hashes.size() + " of " + members + " nodes can be compared, with the hash "
                    + hash + ": check the others' logs and status ports");
        }
        return hash;
    }
}
