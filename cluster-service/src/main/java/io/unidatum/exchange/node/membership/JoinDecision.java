package io.unidatum.exchange.node.membership;

import java.util.List;

/**
 * Decides from the peers' states how a member without data may join. Immutable.
 *
 * <p>The node may have voted and acknowledged log entries before it lost its data. It must neither vote nor count
 * towards a quorum until it again holds everything it may have acknowledged:
 *
 * <ul>
 *   <li>It founds the cluster with an empty log only if all peers report that they have never been in a term.
 *   <li>It copies the log up to the commit position of a leader that a majority of the cluster, not counting this node,
 *       follows in one term. That majority does not depend on this node's lost votes, and for each entry committed with
 *       this node's help it includes a member that holds the entry. The leader therefore has them all.
 *   <li>Otherwise it waits. Without a majority, data may have been lost, and an operator must decide.
 * </ul>
 *
 * @param leader the current leader; null unless the action is COPY.
 * @param source the member to copy from, preferably a follower; null unless the action is COPY.
 * @param unanimous whether all other members follow the leader, so that no ballot can be open.
 */
public record JoinDecision(Action action, MemberState leader, MemberState source, boolean unanimous, String reason) {
    /** The joining node's next step. */
    public enum Action {
        /** Start with an empty log. */
        FOUND,
        /** Copy from the source, then start. */
        COPY,
        /** Query the peers again later. */
        WAIT
    }

    /**
     * Chooses the next step.
     *
     * @param others the states of the peers that responded.
     */
    public static JoinDecision of(final List<MemberState> others, final int clusterSize) {
        if (others.size() == clusterSize - 1 && others.stream().noneMatch(MemberState::hasHistory)) {
            return new JoinDecision(Action.FOUND, null, null, true, "");
        }
        final int majority = clusterSize / 2 + 1;
        for (final MemberState leader : others) {
            if (leader.takingPart() && leader.leader()) {
                final List<MemberState> following =
                        others.stream().filter(other -> follows(other, leader)).toList();
                if (following.size() >= majority) {
                    final MemberState source = following.stream()
                            .filter(other -> !other.leader())
                            .findFirst()
                            .orElse(leader);
                    return new JoinDecision(Action.COPY, leader, source, following.size() == clusterSize - 1, "");
                }
            }
        }
        return new JoinDecision(Action.WAIT, null, null, false, reason(others, clusterSize, majority));
    }

    /** Returns this decision with the leader as the source. */
    public JoinDecision fromLeader() {
        return new JoinDecision(action, leader, leader, unanimous, reason);
    }

    /** A term has only one leader, so a member active in that term follows it even without knowing its id. */
    private static boolean follows(final MemberState other, final MemberState leader) {
        return other.takingPart()
                && other.term() == leader.term()
                && (other.leaderId() == leader.memberId() || other.leaderId() < 0);
    }

    private static String reason(final List<MemberState> others, final int clusterSize, final int majority) {
        final long withHistory = others.stream().filter(MemberState::hasHistory).count();
        if (withHistory == 0) {
            return "this node has no data, and only " + others.size() + " of the " + (clusterSize - 1)
                    + " others answer: for a new cluster, start all nodes; for an existing one, those with data";
        }
        return "this node has no data and waits for a leader that " + majority + " other members follow: "
                + others.size() + " answer, " + withHistory + " of them have data. If a majority has lost its data,"
                + " restore a backup on all nodes";
    }
}
