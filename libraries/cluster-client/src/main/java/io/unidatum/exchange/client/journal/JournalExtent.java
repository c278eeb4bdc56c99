package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How far the journal reaches, according to the members' status ports.
 *
 * @param lastSequence the highest sequence that a member has reported; 0 if none has responded.
 * @param isSettled whether a majority follows a leader that has executed its committed log. Otherwise the journal may
 *     have later events.
 * @param members all members, from the longest journal to the shortest. The silent ones come last.
 */
public record JournalExtent(long lastSequence, boolean isSettled, List<MemberEndpoints> members) {
    /** Queries every member, and blocks for up to a second for each. */
    public static JournalExtent survey(final List<MemberEndpoints> members) {
        final ClusterSurvey survey = ClusterSurvey.take(members, null);
        final Map<Integer, Long> sequences = survey.reports().stream()
                .collect(Collectors.toMap(MemberReport::memberId, MemberReport::lastSequence, Math::max));
        final Comparator<MemberEndpoints> bySequence =
                Comparator.comparingLong(member -> sequences.getOrDefault(member.memberId(), -1L));
        final MemberReport leader = survey.leader();
        return new JournalExtent(
                sequences.values().stream().reduce(0L, Math::max),
                leader != null && leader.isSettled(),
                members.stream().sorted(bySequence.reversed()).toList());
    }
}
