package io.unidatum.exchange.node.disk;

import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the hashes of this node's snapshots with those that the other members publish for the same log positions.
 *
 * <p>The last comparison with a member stands until the next one. A member that is down, is ahead of this node or
 * publishes no hash therefore neither causes a mismatch nor ends one. Not thread safe.
 */
final class SnapshotComparison {
    /** The number of this node's hashes that are remembered for members that finish their snapshots later. */
    static final int REMEMBERED_SNAPSHOTS = 16;

    private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotComparison.class);

    private final NavigableMap<Long, String> hashByPosition = new TreeMap<>();
    private final Map<Integer, Result> resultByMember = new HashMap<>();
    private final int peerCount;
    private final Supplier<List<NodeHealth>> peers;

    private record Result(long logPosition, boolean isEqual) {}

    /**
     * Creates a comparison without results.
     *
     * @param peerCount the number of other members.
     * @param peers queries the health of those that respond.
     */
    SnapshotComparison(final int peerCount, final Supplier<List<NodeHealth>> peers) {
        this.peerCount = peerCount;
        this.peers = peers;
    }

    /**
     * Notes this node's newest snapshot, and queries the other members unless all of them have confirmed it.
     *
     * @param logPosition the position of that snapshot; 0 if there is none.
     */
    void update(final long logPosition, final long stateHash) {
        if (logPosition == 0) {
            return;
        }
        hashByPosition.put(logPosition, String.format("%016x", stateHash));
        if (hashByPosition.size() > REMEMBERED_SNAPSHOTS) {
            hashByPosition.pollFirstEntry();
        }
        final Result confirmed = new Result(logPosition, true);
        if (resultByMember.values().stream().filter(confirmed::equals).count() < peerCount) {
            peers.get().forEach(peer -> compare(peer.memberId(), peer.snapshot()));
        }
    }

    /** The number of members whose snapshot differed from this node's when they were last compared. */
    int mismatches() {
        return (int) resultByMember.values().stream()
                .filter(result -> !result.isEqual())
                .count();
    }

    private void compare(final int memberId, final NodeHealth.Snapshot snapshot) {
        final Long logPosition = snapshot.snapshotPosition();
        final String ownHash = logPosition == null ? null : hashByPosition.get(logPosition);
        if (ownHash == null || snapshot.snapshotHash() == null) {
            return;
        }
        final Result result = new Result(logPosition, ownHash.equals(snapshot.snapshotHash()));
        final Result previous = resultByMember.put(memberId, result);
        if (!result.isEqual() && !result.equals(previous)) {
            LOGGER.error(
                    "snapshots differ: logPosition={} hash={} member={} memberHash={}; copy the nodes' data folders, "
                            + "then replace the node that is in the minority",
                    logPosition,
                    ownHash,
                    memberId,
                    snapshot.snapshotHash());
        } else if (result.isEqual() && previous != null && !previous.isEqual()) {
            LOGGER.info("snapshots agree again: logPosition={} member={}", logPosition, memberId);
        }
    }
}
