package io.unidatum.exchange.node.election;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import java.nio.ByteOrder;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongCounterMap;

/**
 * Keeps Raft's rule that a leader commits what earlier terms left it only together with its own term.
 *
 * <p>Aeron executes that log as soon as a majority has it, and records the new term afterwards. If the election is
 * broken off in between, a member with a shorter log but a later term wins the next, and cuts off what was executed.
 * So here a leader records its term as soon as it has won, and a follower as soon as it has the leader's log. The
 * follower then says so, and only from then on does its log count. The two are a majority of three members; in a
 * larger cluster logs count as Aeron counts them.
 *
 * <p>Confined to the consensus module's thread.
 */
final class TermStart implements FragmentHandler {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final ConsensusModule.Context context;
    private final Map<?, ?> members;
    private final ElectionFields election;
    private final FragmentHandler module;
    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final AppendPositionDecoder append = new AppendPositionDecoder();
    private final CommitPositionDecoder commit = new CommitPositionDecoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();

    /** By member: how often it has told this leader that it has the whole log. */
    private final Long2LongCounterMap reports = new Long2LongCounterMap(0);

    /** More than a follower sends before it gives up waiting for a leader's answer. */
    private final long enoughReports;

    private long ledTerm = -1;
    private boolean isLeaderToBeTold;

    TermStart(
            final ConsensusModule.Context context,
            final Map<?, ?> members,
            final ElectionFields election,
            final FragmentHandler module) {
        this.context = context;
        this.members = members;
        this.election = election;
        this.module = module;
        enoughReports = 2 * context.leaderHeartbeatTimeoutNs() / context.leaderHeartbeatIntervalNs();
    }

    /** To be called before each duty cycle of the module. */
    void step() {
        if (!election.isRunning()) {
            return;
        }
        switch (state()) {
            case CANVASS -> standByRecordedTerms();
            case LEADER_LOG_REPLICATION -> lead();
            case FOLLOWER_REPLAY -> follow();
            default -> {}
        }
        if (isLeaderToBeTold) {
            isLeaderToBeTold = election.leader() != null && !tellOfLog(election.leader());
        }
    }

    @Override
    public void onFragment(final DirectBuffer bytes, final int offset, final int length, final Header header) {
        message.wrap(bytes, offset);
        final boolean isCounting = state() == ElectionState.LEADER_LOG_REPLICATION
                && areTwoAMajority()
                && message.schemaId() == MessageHeaderDecoder.SCHEMA_ID;
        if (isCounting && message.templateId() == CanvassPositionDecoder.TEMPLATE_ID) {
            canvass.wrap(bytes, offset + BODY, message.blockLength(), message.version());
            buffer.putBytes(0, bytes, offset, length);
            if (canvass.logLeadershipTermId() == ledTerm) {
                reports.put(canvass.followerMemberId(), enoughReports);
            } else {
                buffer.putLong(BODY + CanvassPositionEncoder.logPositionEncodingOffset(), 0, ByteOrder.LITTLE_ENDIAN);
            }
            module.onFragment(buffer, 0, length, header);
        } else if (isCounting && message.templateId() == AppendPositionDecoder.TEMPLATE_ID) {
            append.wrap(bytes, offset + BODY, message.blockLength(), message.version());
            if (append.leadershipTermId() == ledTerm && counts(append.followerMemberId(), append.logPosition())) {
                module.onFragment(bytes, offset, length, header);
            }
        } else if (isCounting && message.templateId() == CommitPositionDecoder.TEMPLATE_ID) {
            commit.wrap(bytes, offset + BODY, message.blockLength(), message.version());
            if (commit.leadershipTermId() > ledTerm) {
                // As Aeron does it some steps later: the election begins again.
                throw new ClusterEvent("member " + commit.leaderMemberId() + " leads in a later term");
            }
        } else {
            module.onFragment(bytes, offset, length, header);
        }
        step();
    }

    private void lead() {
        if (ledTerm == election.term()) {
            return;
        }
        for (final Object each : members.values()) {
            if (areTwoAMajority() && each instanceof ClusterMember other && other.id() != context.clusterMemberId()) {
                other.logPosition(0);
            }
        }
        reports.clear();
        recordTerm();
        ledTerm = election.term();
    }

    /** Aeron would wait without a limit to hear of a commit, also from a leader that is gone. */
    private void follow() {
        isLeaderToBeTold |= recordTerm();
        final RecordingLog.Entry term = context.recordingLog().findTermEntry(election.term());
        if (term != null && areTwoAMajority()) {
            election.onCommitted(term.termBaseLogPosition);
        }
    }

    /**
     * A follower that copies the log goes on only when it hears that its copy is committed, as it will be once the
     * follower has recorded the term. An older build does not say when it has: it counts if it goes on following.
     */
    private boolean counts(final int memberId, final long position) {
        new CommitPositionEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .leadershipTermId(ledTerm)
                .logPosition(Math.min(position, election.logEnd()))
                .leaderMemberId(context.clusterMemberId());
        // If it is not taken, the follower's next report brings another.
        send(members.get(memberId), CommitPositionEncoder.BLOCK_LENGTH);
        return position >= election.logEnd() && reports.incrementAndGet(memberId) > enoughReports;
    }

    private boolean tellOfLog(final ClusterMember leader) {
        new CanvassPositionEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .logLeadershipTermId(context.recordingLog().findLastTerm().leadershipTermId)
                .logPosition(election.logEnd())
                .leadershipTermId(election.term())
                .followerMemberId(context.clusterMemberId())
                .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        return send(leader, CanvassPositionEncoder.BLOCK_LENGTH);
    }

    private boolean send(final Object to, final int blockLength) {
        return to instanceof ClusterMember member
                && member.publication() != null
                && member.publication().offer(buffer, 0, BODY + blockLength) > 0;
    }

    /** Records that the election's term begins where the log ends, unless it is there or there is no log yet. */
    private boolean recordTerm() {
        final RecordingLog log = context.recordingLog();
        final RecordingLog.Entry last = log.findLastTerm();
        if (last == null || last.leadershipTermId >= election.term()) {
            return false;
        }
        for (long term = last.leadershipTermId + 1; term <= election.term(); term++) {
            log.appendTerm(
                    last.recordingId,
                    term,
                    election.logEnd(),
                    context.clusterClock().time());
        }
        log.force(context.fileSyncLevel());
        return true;
    }

    /**
     * A term whose beginning was cut off is void: as leader, the member would name a wrong end of the one before.
     * And it stands with the last term that it has recorded, where Aeron goes back to the last that it has replayed.
     */
    private void standByRecordedTerms() {
        isLeaderToBeTold = false;
        final RecordingLog log = context.recordingLog();
        RecordingLog.Entry last = log.findLastTerm();
        while (last != null
                && last.termBaseLogPosition > election.logEnd()
                && !log.isUnknown(last.leadershipTermId - 1)) {
            election.remove(log, last);
            last = log.findLastTerm();
            log.commitLogPosition(last.leadershipTermId, election.logEnd());
            log.force(context.fileSyncLevel());
        }
        if (last != null) {
            election.logTerm(last.leadershipTermId);
        }
    }

    private boolean areTwoAMajority() {
        return ClusterMember.quorumThreshold(members.size()) <= 2;
    }

    private ElectionState state() {
        return ElectionState.get(context.electionStateCounter());
    }
}
