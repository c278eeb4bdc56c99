package io.unidatum.exchange.node.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A member that has voted in term 4, and in whose log term 2 ends at position 1,000. */
class TermGuardTest implements TermGuard.Member {
    private static final int OFFSET = 32;
    private static final int LENGTH = 128;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[OFFSET + LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final List<UnsafeBuffer> passed = new ArrayList<>();
    private final List<String> announced = new ArrayList<>();
    private final TermGuard guard = new TermGuard(this, (bytes, offset, length, frame) -> {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[length]);
        message.putBytes(0, bytes, offset, length);
        passed.add(message);
    });
    private ElectionState state = ElectionState.CANVASS;

    @Test
    void shouldRefuseALeaderOfAnEarlierTermAndTellIt() {
        leader(2, 3);
        assertThat(passed).isEmpty();

        leader(1, 4);
        leader(2, 6);
        leader(1, 5);

        assertThat(passed).hasSize(2);
        assertThat(announced).containsExactly("term 4 to member 2", "term 6 to member 1");
    }

    @Test
    void shouldBeBoundByAVoteThatItGaveOrGotButNotByOneThatWasRefused() {
        requestVote(5, 0);
        state = ElectionState.CANDIDATE_BALLOT;
        vote(6, BooleanType.FALSE);
        state = ElectionState.CANVASS;
        leader(2, 4);
        assertThat(announced).isEmpty();

        state = ElectionState.FOLLOWER_BALLOT;
        requestVote(7, 0);
        state = ElectionState.CANVASS;
        leader(2, 4);
        state = ElectionState.CANDIDATE_BALLOT;
        vote(8, BooleanType.TRUE);
        state = ElectionState.CANVASS;
        leader(2, 7);

        assertThat(announced).containsExactly("term 7 to member 2", "term 8 to member 2");
    }

    @Test
    void shouldStayWithTheLeaderThatItFollows() {
        state = ElectionState.CLOSED;

        leader(2, 3);

        assertThat(passed).hasSize(1);
        assertThat(announced).isEmpty();
    }

    @Test
    void shouldStepDownWhenItIsRefusedBetweenTheStepsOfItsElection() {
        for (final ElectionState waiting : List.of(ElectionState.LEADER_LOG_REPLICATION, ElectionState.LEADER_READY)) {
            state = waiting;
            assertThatCode(() -> requestVote(4, TermGuard.NO_LOG)).doesNotThrowAnyException();
            assertThatCode(() -> requestVote(5, 0)).doesNotThrowAnyException();
            assertThatThrownBy(() -> requestVote(5, TermGuard.NO_LOG)).isInstanceOf(ClusterEvent.class);
        }
        passed.clear();

        state = ElectionState.LEADER_REPLAY;
        requestVote(5, TermGuard.NO_LOG);

        assertThat(passed).isEmpty();
    }

    @Test
    void shouldNotCountATailOfAnEarlierTerm() {
        final List<Long> counted = new ArrayList<>();
        for (final long[] log : new long[][] {{2, 900}, {2, 1_500}, {3, 1_500}}) {
            new CanvassPositionEncoder()
                    .wrapAndApplyHeader(buffer, OFFSET, header)
                    .logLeadershipTermId(log[0])
                    .logPosition(log[1]);
            counted.add(new CanvassPositionDecoder()
                    .wrapAndApplyHeader(receive(), 0, new MessageHeaderDecoder())
                    .logPosition());
            new VoteEncoder()
                    .wrapAndApplyHeader(buffer, OFFSET, header)
                    .logLeadershipTermId(log[0])
                    .logPosition(log[1]);
            counted.add(new VoteDecoder()
                    .wrapAndApplyHeader(receive(), 0, new MessageHeaderDecoder())
                    .logPosition());
        }

        assertThat(counted).containsExactly(900L, 900L, 1_000L, 1_000L, 1_500L, 1_500L);
    }

    @Override
    public ElectionState state() {
        return state;
    }

    @Override
    public long ballotTerm() {
        return 4;
    }

    @Override
    public long endOfTerm(final long term) {
        return term == 2 ? 1_000 : Long.MAX_VALUE;
    }

    @Override
    public void announce(final int memberId, final long term) {
        announced.add("term " + term + " to member " + memberId);
    }

    private void leader(final int memberId, final long term) {
        new NewLeadershipTermEncoder()
                .wrapAndApplyHeader(buffer, OFFSET, header)
                .leaderMemberId(memberId)
                .leadershipTermId(term);
        receive();
    }

    private void requestVote(final long term, final long logPosition) {
        new RequestVoteEncoder()
                .wrapAndApplyHeader(buffer, OFFSET, header)
                .candidateTermId(term)
                .logPosition(logPosition);
        receive();
    }

    private void vote(final long term, final BooleanType isGiven) {
        new VoteEncoder()
                .wrapAndApplyHeader(buffer, OFFSET, header)
                .candidateTermId(term)
                .vote(isGiven);
        receive();
    }

    /** Returns the last message that reached the consensus module. */
    private UnsafeBuffer receive() {
        guard.onFragment(buffer, OFFSET, LENGTH, null);
        return passed.isEmpty() ? null : passed.get(passed.size() - 1);
    }
}
