package io.unidatum.exchange.node.membership;

import java.util.List;

/**
 * What a member without data may do, by what the others say. Immutable.
 *
 * <p>It may have been a member before, have voted and have acknowledged parts of the log, and have forgotten all that.
 * So it must neither vote nor count before it holds again whatever it may have acknowledged:
 *
 * <ul>
 *   <li>It founds the cluster, with an empty log, only if all others say that they have never been in a term.
 *   <li>It copies the log up to the commit position of a leader which a majority of the cluster, itself left out,
 *       follows in one term. That leader was elected without its forgotten votes, by members of which one at least has
 *       each entry that was committed with its help: the leader has them all.
 *   <li>Else it waits: with a majority gone, data may have been lost, and people have to decide.
 * </ul>
 *
 * @param leader whom the others follow; null unless it copies.
 * @param source whom to copy from: a follower if there is one; null unless it copies.
 * @param unanimous whether all other members follow the leader, so that no ballot can be open.
 */
public record JoinDecision(Action action, MemberState leader, MemberState source, boolean unanimous, String reason) {
    /** What can be done. */
    public enum Action {
        /** Start with an empty log. */
        FOUND,
        /** Copy from the source, then start. */
        COPY,
        /** Ask again. */
        WAIT
    }

    /**
     * Decides.
     *
     * @param others answers of other members; those that give none are missing.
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

    /** The same, with the leader as the source. */
    public JoinDecision fromLeader() {
        return new JoinDecision(action, leader, leader, unanimous, reason);
    }

    /** A term has one leader: who takes part in it and does not know its leader by name follows it all the same. */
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
