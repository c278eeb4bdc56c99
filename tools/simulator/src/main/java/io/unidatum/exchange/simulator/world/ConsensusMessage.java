package io.unidatum.exchange.simulator.world;

import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CatchupPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import java.nio.ByteOrder;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A message from one consensus module to another.
 *
 * @param term the sender's leadership term, or the term of the ballot.
 * @param logTerm the last term of the log that the message describes; equal to {@code term} if the message has no such
 *     field.
 */
public record ConsensusMessage(
        SimulatedMachine from, SimulatedMachine to, Type type, long term, long logTerm, long position) {
    private static final List<Type> TYPES = List.of(Type.values());

    /** The messages that decide elections and commits. */
    public enum Type {
        CANVASS_POSITION(
                CanvassPositionDecoder.TEMPLATE_ID,
                CanvassPositionDecoder.leadershipTermIdEncodingOffset(),
                CanvassPositionDecoder.logLeadershipTermIdEncodingOffset(),
                CanvassPositionDecoder.logPositionEncodingOffset()),
        REQUEST_VOTE(
                RequestVoteDecoder.TEMPLATE_ID,
                RequestVoteDecoder.candidateTermIdEncodingOffset(),
                RequestVoteDecoder.logLeadershipTermIdEncodingOffset(),
                RequestVoteDecoder.logPositionEncodingOffset()),
        VOTE(
                VoteDecoder.TEMPLATE_ID,
                VoteDecoder.candidateTermIdEncodingOffset(),
                VoteDecoder.logLeadershipTermIdEncodingOffset(),
                VoteDecoder.logPositionEncodingOffset()),
        NEW_LEADERSHIP_TERM(
                NewLeadershipTermDecoder.TEMPLATE_ID,
                NewLeadershipTermDecoder.leadershipTermIdEncodingOffset(),
                NewLeadershipTermDecoder.logLeadershipTermIdEncodingOffset(),
                NewLeadershipTermDecoder.logPositionEncodingOffset()),
        APPEND_POSITION(
                AppendPositionDecoder.TEMPLATE_ID,
                AppendPositionDecoder.leadershipTermIdEncodingOffset(),
                AppendPositionDecoder.leadershipTermIdEncodingOffset(),
                AppendPositionDecoder.logPositionEncodingOffset()),
        COMMIT_POSITION(
                CommitPositionDecoder.TEMPLATE_ID,
                CommitPositionDecoder.leadershipTermIdEncodingOffset(),
                CommitPositionDecoder.leadershipTermIdEncodingOffset(),
                CommitPositionDecoder.logPositionEncodingOffset()),
        CATCHUP_POSITION(
                CatchupPositionDecoder.TEMPLATE_ID,
                CatchupPositionDecoder.leadershipTermIdEncodingOffset(),
                CatchupPositionDecoder.leadershipTermIdEncodingOffset(),
                CatchupPositionDecoder.logPositionEncodingOffset());

        private final int templateId;
        private final int termOffset;
        private final int logTermOffset;
        private final int positionOffset;

        Type(final int templateId, final int termOffset, final int logTermOffset, final int positionOffset) {
            this.templateId = templateId;
            this.termOffset = termOffset;
            this.logTermOffset = logTermOffset;
            this.positionOffset = positionOffset;
        }
    }

    /** Decodes a consensus message, or returns null if it is not one of the types listed above. */
    static ConsensusMessage decode(
            final SimulatedMachine from, final SimulatedMachine to, final DirectBuffer buffer, final int offset) {
        final int templateId = new MessageHeaderDecoder().wrap(buffer, offset).templateId();
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        for (final Type type : TYPES) {
            if (type.templateId == templateId) {
                return new ConsensusMessage(
                        from,
                        to,
                        type,
                        buffer.getLong(body + type.termOffset, ByteOrder.LITTLE_ENDIAN),
                        buffer.getLong(body + type.logTermOffset, ByteOrder.LITTLE_ENDIAN),
                        buffer.getLong(body + type.positionOffset, ByteOrder.LITTLE_ENDIAN));
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return type + " from " + from.name + " term=" + term + " logTerm=" + logTerm + " position=" + position;
    }
}
