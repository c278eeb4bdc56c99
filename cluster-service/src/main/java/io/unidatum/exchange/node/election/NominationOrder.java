package io.unidatum.exchange.node.election;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Aeron draws from this how long a member waits before it stands for election. Two that stand at the same moment vote
 * for themselves and lose a round; so each member draws from a part of the time of its own, by its number, as older
 * builds do. Only the first that is there need not wait for those before it. Logs are not compared: after a broken-off
 * election, each of two members can take its own for the better one.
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
        final boolean isFirst =
                Stream.of(all).limit(memberId).allMatch(other -> other.logPosition() == AeronArchive.NULL_POSITION);
        return ((isFirst ? 0 : memberId) + SPREAD * super.nextDouble()) / all.length;
    }
}
