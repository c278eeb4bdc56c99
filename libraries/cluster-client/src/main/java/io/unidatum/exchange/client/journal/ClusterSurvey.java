package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

    /** Queries every member. Blocks for up to a second per member. */
    static ClusterSurvey take(final List<MemberEndpoints> members) {
        final List<MemberReport> reports = new ArrayList<>();
        for (final MemberEndpoints member : members) {
            try {
                reports.add(Http.CLIENT.get(member.status(), "/health", MemberReport.class));
            } catch (final IOException | IllegalArgumentException ex) {
                LOG.debug("action=history-check member={} reason=\"{}\"", member.memberId(), ex.getMessage());
            }
        }
        return new ClusterSurvey(members.size(), reports);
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
