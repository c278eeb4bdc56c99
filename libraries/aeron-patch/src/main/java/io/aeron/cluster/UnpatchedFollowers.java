package io.aeron.cluster;

import org.agrona.collections.Long2LongHashMap;

/**
 * Lets a new leader complete its election with followers that lack the patch, during a rolling upgrade. Such a follower
 * is recognised by reporting its position before it has confirmed the term, which a patched follower never does.
 *
 * <p>It records the term only after it has received a commit position for the log that it replicated. So it is sent the
 * position that an unpatched leader would send, once. It gets no heartbeats until it confirms the term: a follower that
 * does not confirm of its own accord then times out and canvasses, and the canvass is the confirmation.
 */
final class UnpatchedFollowers {
    private final ClusterMember[] members;
    private final int thisMemberId;
    private final long activityTimeoutNs;
    private final ConsensusPublisher publisher;
    private final Long2LongHashMap releasedPositionByMemberId = new Long2LongHashMap(-1);

    UnpatchedFollowers(
            final ClusterMember[] members,
            final int thisMemberId,
            final long activityTimeoutNs,
            final ConsensusPublisher publisher) {
        this.members = members;
        this.thisMemberId = thisMemberId;
        this.activityTimeoutNs = activityTimeoutNs;
        this.publisher = publisher;
    }

    void reset() {
        releasedPositionByMemberId.clear();
    }

    void onUnconfirmedReport(final int memberId) {
        releasedPositionByMemberId.putIfAbsent(memberId, 0L);
    }

    void onCanvassPosition(final int memberId) {
        releasedPositionByMemberId.remove(memberId);
    }

    boolean isUnconfirmed(final ClusterMember member) {
        return releasedPositionByMemberId.containsKey(member.id());
    }

    /** Sends each waiting follower its own position as the commit position, if a majority holds that much. */
    void release(final long leadershipTermId, final long nowNs) {
        for (final ClusterMember member : members) {
            final long position = member.logPosition();
            if (isUnconfirmed(member)
                    && position > releasedPositionByMemberId.get(member.id())
                    && ClusterMember.hasQuorumAtPosition(
                            members, leadershipTermId, position, nowNs, activityTimeoutNs)) {
                publisher.commitPosition(member.publication(), leadershipTermId, position, thisMemberId);
                releasedPositionByMemberId.put(member.id(), position);
            }
        }
    }
}
