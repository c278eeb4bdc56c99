package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One round of reports from the members' status ports. Unlike a cluster session, these ports need no key, so every
 * reader can use them.
 *
 * @param reports of the members that responded.
 */
record ClusterSurvey(int clusterSize, List<MemberReport> reports) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterSurvey.class);

    /** Holds the HTTP client. It is shared because it cannot be closed, and created lazily because creation is slow. */
    private static final class Http {
        private static final JsonClient CLIENT = new JsonClient(Duration.ofSeconds(1));
    }

    /**
     * Queries every member. Blocks for up to a second per query.
     *
     * @param earlier a survey with a leader, which is returned if that leader upholds it; null for none. Only the
     *     leader is then queried.
     */
    static ClusterSurvey take(final List<MemberEndpoints> members, final ClusterSurvey earlier) {
        for (final MemberEndpoints member : members) {
            if (earlier != null
                    && member.memberId() == earlier.leader().memberId()
                    && query(member).filter(earlier::isUpheldBy).isPresent()) {
                return earlier;
            }
        }
        final List<MemberReport> reports = new ArrayList<>();
        for (final MemberEndpoints member : members) {
            query(member).ifPresent(reports::add);
        }
        return new ClusterSurvey(members.size(), reports);
    }

    private static Optional<MemberReport> query(final MemberEndpoints member) {
        try {
            return Optional.of(Http.CLIENT.get(member.status(), "/health", MemberReport.class));
        } catch (final IOException | IllegalArgumentException ex) {
            LOG.debug("action=history-check member={} reason=\"{}\"", member.memberId(), ex.getMessage());
            return Optional.empty();
        }
    }

    /** Whether every member has responded and takes part in the leader's term. */
    boolean isUnanimous() {
        final MemberReport leader = leader();
        return leader != null
                && reports.size() == clusterSize
                && reports.stream().allMatch(report -> sharesHistory(report.memberId(), leader.term()));
    }

    /** Whether a later report shows that this survey's leader still leads, and has added nothing to its journal. */
    boolean isUpheldBy(final MemberReport later) {
        final MemberReport leader = leader();
        return later.claimsLeadership()
                && later.term() == leader.term()
                && later.journalEnd().equals(leader.journalEnd());
    }

    /**
     * Returns the leader, or null if there is none. A majority must share its term, which excludes a deposed leader.
     */
    MemberReport leader() {
        for (final MemberReport candidate : reports) {
            if (candidate.claimsLeadership() && countActiveIn(candidate.term()) > clusterSize / 2) {
                return candidate;
            }
        }
        return null;
    }

    /** Whether everything in a member's journal has been produced from the log of the given term's leader. */
    boolean sharesHistory(final int memberId, final long term) {
        for (final MemberReport report : reports) {
            if (report.memberId() == memberId) {
                return report.isActiveIn(term) && report.journalLive();
            }
        }
        return false;
    }

    private long countActiveIn(final long term) {
        return reports.stream().filter(report -> report.isActiveIn(term)).count();
    }
}
