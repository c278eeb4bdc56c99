package io.unidatum.exchange.node.election;

import io.aeron.cluster.ClusterMember;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Aeron draws from this how long a member waits before it stands for election. Two that stand at the same moment vote
 * for themselves and lose a round; so of those whose logs are equal each draws from a part of the time of its own, in
 * the order of their numbers. A member with a shorter log does not stand, and nobody waits for it.
 */
final class NominationOrder extends Random {
    private static final long serialVersionUID = 1L;

    /** Of its part a member uses little: the rest keeps it apart from the next. */
    private static final double SPREAD = 0.02;

    private final int memberId;
    private final transient Supplier<ClusterMember[]> members;

    /**
     * Constructs it.
     *
     * @param members in the order of their numbers, with the logs that they have canvassed with.
     */
    NominationOrder(final int memberId, final Supplier<ClusterMember[]> members) {
        this.memberId = memberId;
        this.members = members;
    }

    @Override
    public double nextDouble() {
        final ClusterMember[] all = members.get();
        final ClusterMember self = all[memberId];
        int rivals = 0;
        for (int i = 0; i < memberId; i++) {
            if (all[i].leadershipTermId() == self.leadershipTermId() && all[i].logPosition() == self.logPosition()) {
                rivals++;
            }
        }
        return (rivals + SPREAD * super.nextDouble()) / all.length;
    }
}
