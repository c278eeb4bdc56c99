package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.state.ViewLoader;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.protocol.StateHashes;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.sbe.event.StateHashRecordedDecoder;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.DirectBuffer;

/**
 * The nodes' hashes of their state at one sequence: those in their journals or, for a large state, their snapshots'
 * checksums.
 *
 * @param hashes by member id, of the nodes that have answered; not empty.
 */
public record NodeStateHashes(SortedMap<Integer, String> hashes, long sequence, boolean isFromSnapshot) {
    /**
     * Has the nodes hash their state, and collects the results.
     *
     * @throws UserError if no node has a result.
     */
    public static NodeStateHashes take(
            final OperatorClient client, final List<MemberEndpoints> members, final String ownHost) {
        final CommandResult result = AdminAction.apply(client, CommandEncoder::recordStateHash);
        final Map<Integer, Long> recorded = recordedHashes(result, members, ownHost);
        return recorded.isEmpty()
                ? ofSnapshots(SnapshotPauses.request(client, members).completed())
                : ofRecorded(recorded, result.lastSequence());
    }

    static NodeStateHashes ofRecorded(final Map<Integer, Long> hashes, final long sequence) {
        final SortedMap<Integer, String> texts = new TreeMap<>();
        hashes.forEach((member, hash) -> texts.put(member, HexFormat.of().toHexDigits(hash)));
        return new NodeStateHashes(texts, sequence, false);
    }

    /** Takes the health of each node that has completed a snapshot. Only those of one log position are comparable. */
    static NodeStateHashes ofSnapshots(final List<NodeHealth> nodes) {
        if (nodes.isEmpty()) {
            throw new UserError("no node has completed the snapshot that the hash needs: check their logs");
        }
        final NodeHealth.Snapshot first = nodes.get(0).snapshot();
        final SortedMap<Integer, String> compared = new TreeMap<>();
        for (final NodeHealth node : nodes) {
            if (Objects.equals(node.snapshot().snapshotPosition(), first.snapshotPosition())) {
                compared.put(node.memberId(), Objects.toString(node.snapshot().snapshotHash(), ""));
            }
        }
        return new NodeStateHashes(compared, Objects.requireNonNullElse(first.snapshotSequence(), 0L), true);
    }

    public boolean agree() {
        return Set.copyOf(hashes.values()).size() == 1;
    }

    /** Names each node with its hash. */
    public List<String> byNode() {
        return hashes.entrySet().stream()
                .map(node -> "node " + node.getKey() + " has " + node.getValue())
                .toList();
    }

    /**
     * Describes the common hash.
     *
     * @throws UserError if two hashes differ, or if these nodes are no majority.
     */
    String describe(final int members) {
        if (!agree()) {
            throw new UserError("the nodes' states differ: " + byNode()
                    + ". Keep their data folders, and replace the node that is in the minority");
        }
        final String hash = hashes.get(hashes.firstKey());
        if (2 * hashes.size() <= members) {
            throw new UserError("only " + hashes.size() + " of " + members + " nodes can be compared, with the hash "
                    + hash + ": check the others' logs and status ports");
        }
        final String line = hash + " (sequence " + sequence + ")";
        if (!isFromSnapshot && hashes.size() == members) {
            return line;
        }
        return String.format(
                "%s%n  %sthe same on %d of %d nodes",
                line, isFromSnapshot ? "from a snapshot, " : "", hashes.size(), members);
    }

    /** Returns the hash in the journal of each node that answers; none if the state is too large for one. */
    private static Map<Integer, Long> recordedHashes(
            final CommandResult result, final List<MemberEndpoints> members, final String ownHost) {
        final Map<Integer, Long> hashes = new TreeMap<>();
        for (final MemberEndpoints member : members) {
            if (Health.ofPatiently(member.status()).node().journal().lastSequence() == null) {
                continue;
            }
            final AtomicReference<Long> hash = new AtomicReference<>();
            new ViewLoader(List.of(member), ownHost)
                    .replayRange(
                            result.firstSequence() - 1,
                            result.lastSequence(),
                            new HashHandler(result.lastSequence(), hash));
            if (hash.get() == null) {
                return Map.of();
            }
            hashes.put(member.memberId(), hash.get());
        }
        return hashes;
    }

    private record HashHandler(long at, AtomicReference<Long> hash) implements JournalHandler {
        @Override
        public void onEvent(
                final long sequence,
                final long time,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int blockLength,
                final int version) {
            if (sequence == at && templateId == StateHashRecordedDecoder.TEMPLATE_ID) {
                final StateHashRecordedDecoder event =
                        new StateHashRecordedDecoder().wrap(buffer, offset, blockLength, version);
                hash.set(event.algorithm() == StateHashes.WHOLE_STATE ? event.stateHash() : null);
            }
        }
    }
}
