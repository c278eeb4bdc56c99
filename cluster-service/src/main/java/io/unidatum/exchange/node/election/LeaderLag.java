package io.unidatum.exchange.node.election;

import io.aeron.cluster.ClusterMember;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a leader's disk holds up the cluster. A leader commits only what it has recorded itself, so commands
 * wait for its disk even if every follower has them. The measure is relative: an entry is late only if a majority
 * without the leader has recorded it several times as fast. If all disks are slow, or too few followers are left, no
 * other member could do better, and nothing is late.
 *
 * <p>One instance serves one term. Confined to the thread of the consensus module. Sampling does not allocate.
 */
final class LeaderLag {
    /** Equal disks can differ twofold, because an entry may just miss a flush and then wait for the next one. */
    private static final int SLOWDOWN = 4;

    /** A smaller lag is not worth an election. */
    private static final long MIN_LAG_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The lag is forgotten at a tenth of the rate at which it builds up, so that occasional spikes never add up. */
    private static final int DECAY_DIVISOR = 10;

    private final int leaderId;
    private final long limitNs;
    private final Entry newest = new Entry();
    private final Entry awaited = new Entry();
    private boolean isWaiting;
    private long sampledNs;
    private long lagNs;

    /**
     * Creates the detector.
     *
     * @param limitNs how long late entries may wait for the leader in total.
     */
    LeaderLag(final int leaderId, final long limitNs) {
        this.leaderId = leaderId;
        this.limitNs = limitNs;
    }

    /**
     * Samples the log's positions. Call once per duty cycle.
     *
     * @param published how far the leader has written the log.
     * @param recorded how far the leader's archive has recorded it.
     * @param members all members, with their last reported positions.
     * @return true if the leader should hand over.
     */
    boolean sample(final long nowNs, final long published, final long recorded, final ClusterMember[] members) {
        // Only the newest position has a known time of publication, so it is timed before it is awaited.
        if (published > newest.position) {
            newest.onPublished(published, nowNs);
        }
        checkReplication(newest, nowNs, members);
        checkReplication(awaited, nowNs, members);

        final boolean isLate = isWaiting && awaited.isLate(nowNs);
        final long elapsedNs = nowNs - sampledNs;
        sampledNs = nowNs;
        lagNs = isLate ? Math.min(limitNs, lagNs + elapsedNs) : Math.max(0, lagNs - elapsedNs / DECAY_DIVISOR);

        if (recorded >= awaited.position) {
            awaited.copy(newest);
        }
        isWaiting = recorded < awaited.position;
        return isWaiting && lagNs >= limitNs;
    }

    private void checkReplication(final Entry entry, final long nowNs, final ClusterMember[] members) {
        if (entry.replicationNs == Entry.UNKNOWN && isOnMajorityOfOthers(entry.position, members)) {
            entry.replicationNs = nowNs - entry.publishedNs;
        }
    }

    private boolean isOnMajorityOfOthers(final long position, final ClusterMember[] members) {
        int count = 0;
        for (final ClusterMember member : members) {
            if (member.id() != leaderId && member.logPosition() >= position) {
                count++;
            }
        }
        return count >= ClusterMember.quorumThreshold(members.length);
    }

    /** An entry of the log on its way to the disks. */
    private static final class Entry {
        static final long UNKNOWN = -1;

        long position = UNKNOWN;
        long publishedNs;

        /** How long a majority without the leader has taken to record the entry. */
        long replicationNs = UNKNOWN;

        void onPublished(final long newPosition, final long nowNs) {
            position = newPosition;
            publishedNs = nowNs;
            replicationNs = UNKNOWN;
        }

        void copy(final Entry other) {
            position = other.position;
            publishedNs = other.publishedNs;
            replicationNs = other.replicationNs;
        }

        boolean isLate(final long nowNs) {
            final long ageNs = nowNs - publishedNs;
            return replicationNs != UNKNOWN && ageNs > Math.max(SLOWDOWN * replicationNs, replicationNs + MIN_LAG_NS);
        }
    }
}
