package io.unidatum.exchange.client.journal;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a reader's position with the end of the leader's journal.
 *
 * <p>While frames arrive, their chained hash proves that the history continues. A reader that is ahead of the cluster
 * receives nothing, and cannot distinguish that from an idle cluster or a lagging member. So it surveys the members
 * every second while it receives nothing. All that it has read was committed before the survey began. A leader that a
 * majority still follows, and that has executed its committed log, must therefore have it too. A timeout alone never
 * causes a fault: without such a leader, the check is inconclusive.
 *
 * <p>Once the reader has reached the end of a healthy cluster's journal, most surveys ask only the leader whether
 * anything has changed. A leader that loses its majority steps down, so that is noticed too.
 *
 * <p>Confined to the reader's thread; never blocks.
 */
final class HistoryCheck {
    static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(HistoryCheck.class);

    /**
     * The number of surveys that must contradict the reader before it stops. One is not enough: a node samples its
     * status periodically and not atomically, so a report may predate the reader's last frame.
     */
    private static final int CONTRADICTIONS_TO_STOP = 3;

    private static final int LEADERLESS_SURVEYS_TO_WARN = 30;

    /** How often in a row the leader alone may uphold a survey. */
    private static final int MAX_UPHELD = 9;

    private final Function<ClusterSurvey, CompletableFuture<ClusterSurvey>> surveys;
    private final FrameChain delivered;
    private final JournalPoint stored;
    private CompletableFuture<ClusterSurvey> pending;
    private long nextSurveyNs;
    private long lastSequence;
    private int contradictions;
    private int leaderlessSurveys;
    private int upheld;
    private ClusterSurvey survey;
    private MemberReport leader;
    private JournalFault fault;

    /**
     * Creates the check.
     *
     * @param surveys starts a survey in the background, given the one that the leader alone may uphold, or null.
     * @param delivered how far the reader has read; the reader advances it.
     * @param stored see {@link JournalHandler#storedPoint()}.
     */
    HistoryCheck(
            final Function<ClusterSurvey, CompletableFuture<ClusterSurvey>> surveys,
            final FrameChain delivered,
            final JournalPoint stored,
            final long nowNs) {
        this.surveys = surveys;
        this.delivered = delivered;
        this.stored = stored;
        lastSequence = delivered.sequence();
        // Survey immediately if the consumer has stored data, since it waits for the result. Otherwise, delay the first
        // survey, because most command-line readers exit before they need one.
        nextSurveyNs = stored.sequence() > 0 ? nowNs : nowNs + INTERVAL_NS;
    }

    /**
     * Starts a survey if one is due, or evaluates one that has finished.
     *
     * @param memberIds the members that are being read.
     * @return true if a survey has just shown that the reader is making no progress although the leader has newer
     *     events.
     */
    boolean poll(final long nowNs, final List<Integer> memberIds) {
        if (pending == null) {
            if (nowNs - nextSurveyNs >= 0 && delivered.isPositionKnown()) {
                nextSurveyNs = nowNs + INTERVAL_NS;
                if (!noteProgress() || !isConfirmed(memberIds)) {
                    pending = surveys.apply(mayBeUpheld() ? survey : null);
                }
            }
            return false;
        }
        if (!pending.isDone()) {
            return false;
        }
        final CompletableFuture<ClusterSurvey> finished = pending;
        pending = null;
        nextSurveyNs = nowNs + INTERVAL_NS;
        onSurvey(finished.join());
        if (noteProgress() || leader == null) {
            return false;
        }
        compareWithLeader();
        return leader.lastSequence() > delivered.sequence();
    }

    /** The fault that stops the reader; null unless the leader's history provably lacks events that the reader has. */
    JournalFault fault() {
        return fault;
    }

    /**
     * Whether the last survey showed that the reader has reached the end of the leader's journal, or that the members
     * it reads from are following the leader.
     */
    boolean isConfirmed(final List<Integer> memberIds) {
        if (leader == null || contradictions > 0) {
            return false;
        }
        boolean areFollowing = !memberIds.isEmpty();
        for (int i = 0; i < memberIds.size(); i++) {
            areFollowing &= followsLeader(memberIds.get(i));
        }
        return areFollowing || held().equals(leader.journalEnd());
    }

    /** Whether the last survey found that a member's journal is part of the leader's history. */
    boolean followsLeader(final int memberId) {
        return leader != null && survey.sharesHistory(memberId, leader.term());
    }

    /** Returns whether frames have arrived since the last call. Earlier reports do not cover those frames. */
    private boolean noteProgress() {
        if (delivered.sequence() == lastSequence) {
            return false;
        }
        lastSequence = delivered.sequence();
        contradictions = 0;
        return true;
    }

    /** A survey that contradicts the reader is never reused, because only a majority can prove a fault. */
    private boolean mayBeUpheld() {
        return leader != null && upheld < MAX_UPHELD && held().equals(leader.journalEnd()) && survey.isUnanimous();
    }

    private void onSurvey(final ClusterSurvey latest) {
        upheld = latest == survey ? upheld + 1 : 0;
        final MemberReport previous = leader;
        survey = latest;
        leader = latest.leader();
        if (leader == null || previous == null || leader.term() != previous.term()) {
            contradictions = 0;
        }
        leaderlessSurveys = leader == null ? leaderlessSurveys + 1 : 0;
        if (leaderlessSurveys == LEADERLESS_SURVEYS_TO_WARN) {
            LOG.warn(
                    "action=history-check reason=\"cannot compare with the leader's history: {} of {} nodes respond on"
                            + " their status ports, and no leader has a majority among them\"",
                    latest.reports().size(),
                    latest.clusterSize());
        }
    }

    private void compareWithLeader() {
        final JournalPoint held = held();
        final JournalPoint end = leader.journalEnd();
        if (end.equals(held) || end.sequence() > held.sequence() && end.position() > held.position()) {
            // If the leader is ahead, the hash in its next frame will reveal any divergence.
            contradictions = 0;
        } else if (leader.isSettled() && ++contradictions >= CONTRADICTIONS_TO_STOP) {
            final boolean isAhead = held.sequence() > end.sequence();
            fault = new JournalFault(
                    isAhead ? JournalFault.Kind.AHEAD : JournalFault.Kind.DIVERGED,
                    leader.memberId(),
                    "this reader " + (isAhead ? "is ahead of" : "diverges from") + " the leader's history: it holds "
                            + describe(held) + ", but the journal of member " + leader.memberId() + ", leader of term "
                            + leader.term() + ", ends at " + describe(end)
                            + ". The cluster has lost events or was restored: see "
                            + "'exchange manual database#lost-history'.");
        }
    }

    private JournalPoint held() {
        return stored.sequence() > delivered.sequence() ? stored : delivered.point();
    }

    private static String describe(final JournalPoint point) {
        return "sequence " + point.sequence() + " (hash " + Long.toHexString(point.chainHash()) + ")";
    }
}
