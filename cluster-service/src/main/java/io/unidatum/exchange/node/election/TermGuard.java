package io.unidatum.exchange.node.election;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands between the other members and the consensus module, and keeps three rules of Raft that Aeron 1.51 does not.
 * Without them a slow election can lose what was committed.
 *
 * <ul>
 *   <li>A member follows no leader of an earlier term than one that may have been won. Aeron would vote for one
 *       candidate, then give an earlier leader its majority, and later cut off what that one had committed. Ballots
 *       that the member has lost or refused are left out where it can tell: each would cost one more election.
 *   <li>A leader that a member refuses steps down, also before its election is complete: otherwise both might wait for
 *       ever.
 *   <li>A member's log counts towards a majority only as far as it is the leader's. Aeron would also count a tail that
 *       the member has from an earlier term, and is about to lose.
 * </ul>
 *
 * <p>Confined to the consensus module's thread.
 */
final class TermGuard implements FragmentHandler {
    /** What the guard needs of its own node. */
    interface Member {
        ElectionState state();

        /** The latest term in which it has stood or was asked for its vote. It outlives a restart. */
        long ballotTerm();

        /** Where a term ends in its log; {@link Long#MAX_VALUE} if no later one follows there. */
        long endOfTerm(long term);

        /** Tells another member of a term, by a request for its vote that it can only refuse. */
        void announce(int memberId, long term);
    }

    /** The log position and term of an announcement: every log is longer. */
    static final long NO_LOG = -1;

    private static final Logger LOGGER = LoggerFactory.getLogger(TermGuard.class);
    private static final long UNREAD = Long.MIN_VALUE;
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Member self;
    private final FragmentHandler module;
    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final RequestVoteDecoder request = new RequestVoteDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final VoteDecoder vote = new VoteDecoder();
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    /** The latest term in which this member has given or got a vote. */
    private long votedTerm = UNREAD;

    private long latestLeaderTerm = -1;
    private long refusedTerm = -1;

    TermGuard(final Member self, final FragmentHandler module) {
        this.self = self;
        this.module = module;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        // Not earlier: a module whose start has failed has unmapped its files.
        if (votedTerm == UNREAD) {
            // Nothing tells how the last ballot before a restart went.
            votedTerm = self.ballotTerm();
        }
        message.wrap(buffer, offset);
        final int body = offset + BODY;
        switch (message.schemaId() == MessageHeaderDecoder.SCHEMA_ID ? message.templateId() : -1) {
            case NewLeadershipTermDecoder.TEMPLATE_ID -> {
                newTerm.wrap(buffer, body, message.blockLength(), message.version());
                if (mayFollow(newTerm.leaderMemberId(), newTerm.leadershipTermId())) {
                    module.onFragment(buffer, offset, length, header);
                }
            }
            case RequestVoteDecoder.TEMPLATE_ID -> {
                request.wrap(buffer, body, message.blockLength(), message.version());
                onRequestVote(buffer, offset, length, header);
            }
            case CanvassPositionDecoder.TEMPLATE_ID -> {
                canvass.wrap(buffer, body, message.blockLength(), message.version());
                final int field = CanvassPositionEncoder.logPositionEncodingOffset();
                module.onFragment(
                        withSharedLog(buffer, offset, length, field, canvass.logLeadershipTermId()), 0, length, header);
            }
            case VoteDecoder.TEMPLATE_ID -> {
                vote.wrap(buffer, body, message.blockLength(), message.version());
                if (vote.vote() == BooleanType.TRUE && self.state() == ElectionState.CANDIDATE_BALLOT) {
                    votedTerm = Math.max(votedTerm, vote.candidateTermId());
                }
                final int field = VoteEncoder.logPositionEncodingOffset();
                module.onFragment(
                        withSharedLog(buffer, offset, length, field, vote.logLeadershipTermId()), 0, length, header);
            }
            default -> module.onFragment(buffer, offset, length, header);
        }
    }

    /** Copies a message, with the log position in one of its fields cut to where the sender's last term ends here. */
    private DirectBuffer withSharedLog(
            final DirectBuffer buffer, final int offset, final int length, final int field, final long logTerm) {
        copy.putBytes(0, buffer, offset, length);
        final long claimed = copy.getLong(BODY + field, ByteOrder.LITTLE_ENDIAN);
        copy.putLong(BODY + field, Math.min(claimed, self.endOfTerm(logTerm)), ByteOrder.LITTLE_ENDIAN);
        return copy;
    }

    /** In no other state than canvassing does Aeron take a leader of an earlier term. */
    private boolean mayFollow(final int leaderId, final long term) {
        latestLeaderTerm = Math.max(latestLeaderTerm, term);
        final long known = Math.max(latestLeaderTerm, votedTerm);
        if (term >= known || self.state() != ElectionState.CANVASS) {
            return true;
        }
        if (term != refusedTerm) {
            refusedTerm = term;
            LOGGER.warn("refused a leader of an earlier term: leader={} term={} knownTerm={}", leaderId, term, known);
        }
        self.announce(leaderId, known);
        return false;
    }

    private void onRequestVote(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final ElectionState state = self.state();
        final boolean isRefusal = request.logPosition() == NO_LOG && request.candidateTermId() > votedTerm;
        if (isRefusal && (state == ElectionState.LEADER_REPLAY || state == ElectionState.LEADER_INIT)) {
            // These steps must not be broken off. Whoever refuses this leader says so again.
            return;
        }
        module.onFragment(buffer, offset, length, header);
        if (isRefusal && state == ElectionState.CLOSED && self.state() == ElectionState.CANVASS) {
            // The first only began an election. Without the term the leader would stand for one that is refused again.
            module.onFragment(buffer, offset, length, header);
        }
        if (self.state() == ElectionState.FOLLOWER_BALLOT && request.logPosition() != NO_LOG) {
            votedTerm = Math.max(votedTerm, request.candidateTermId());
        }
        if (isRefusal && (state == ElectionState.LEADER_LOG_REPLICATION || state == ElectionState.LEADER_READY)) {
            // As Aeron does it itself: the election begins again.
            throw new ClusterEvent("member " + request.candidateMemberId() + " knows of the later term "
                    + request.candidateTermId() + ": this leader steps down");
        }
    }
}
