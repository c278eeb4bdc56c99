package io.unidatum.exchange.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when a member without data may start, and what it must copy first. */
class JoinDecisionTest {
    @Test
    void shouldFoundAClusterOnlyIfAllOthersReportNoData() {
        assertThat(JoinDecision.of(List.of(empty(1), empty(2)), 3).action()).isEqualTo(JoinDecision.Action.FOUND);
        assertThat(JoinDecision.of(List.of(empty(1)), 3).action()).isEqualTo(JoinDecision.Action.WAIT);
        assertThat(JoinDecision.of(List.of(), 3).action()).isEqualTo(JoinDecision.Action.WAIT);
    }

    @Test
    void shouldCopyFromTheFollowerOfALeaderWithAMajority() {
        final JoinDecision decision = JoinDecision.of(List.of(leader(0, 7), follower(2, 0, 7)), 3);

        assertThat(decision.action()).isEqualTo(JoinDecision.Action.COPY);
        assertThat(decision.leader().memberId()).isZero();
        assertThat(decision.source().memberId()).isEqualTo(2);
        assertThat(decision.unanimous()).isTrue();
    }

    @Test
    void shouldNotTrustALeaderWithoutFollowers() {
        assertThat(JoinDecision.of(List.of(leader(0, 7)), 3).action()).isEqualTo(JoinDecision.Action.WAIT);
        assertThat(JoinDecision.of(List.of(leader(0, 7), follower(2, 0, 6)), 3).action())
                .isEqualTo(JoinDecision.Action.WAIT);
        assertThat(JoinDecision.of(List.of(leader(0, 7), follower(2, 1, 7)), 3).action())
                .isEqualTo(JoinDecision.Action.WAIT);
    }

    @Test
    void shouldNotFoundAClusterWhileOneHasDataAndTheOthersHaveLostTheirs() {
        final JoinDecision decision = JoinDecision.of(List.of(leader(0, 7), empty(2)), 3);

        assertThat(decision.action()).isEqualTo(JoinDecision.Action.WAIT);
        assertThat(decision.reason()).contains("restore a backup on all nodes");
    }

    @Test
    void shouldNotBeUnanimousIfAMemberWasNotSeenFollowing() {
        final List<MemberState> others = List.of(leader(0, 7), follower(1, 0, 7), follower(2, 0, 7));

        assertThat(JoinDecision.of(others, 5).action()).isEqualTo(JoinDecision.Action.COPY);
        assertThat(JoinDecision.of(others, 5).unanimous()).isFalse();
    }

    @Test
    void shouldNotCountItselfTowardsAMajorityOfFive() {
        final List<MemberState> others = List.of(leader(0, 7), follower(1, 0, 7), follower(2, 0, 6), empty(3));

        assertThat(JoinDecision.of(others, 5).action()).isEqualTo(JoinDecision.Action.WAIT);
    }

    @Test
    void shouldRoundTripThroughJson() {
        final MemberState state = follower(2, 0, 7);
        final MemberState back = MemberState.fromMap(state.toMap());

        assertThat(back.entries()).hasSize(1);
        assertThat(back.entries().get(0).leadershipTermId).isEqualTo(7);
        assertThat(back.toMap()).isEqualTo(state.toMap());
        assertThat(back.hasHistory()).isTrue();
    }

    private static MemberState empty(final int memberId) {
        return MemberState.of(
                memberId,
                health(Map.of("status", "DEGRADED", "role", "FOLLOWER", "term", -1L, "commitPosition", 0L)),
                List.of());
    }

    private static MemberState leader(final int memberId, final long term) {
        return state(memberId, "LEADER", memberId, term);
    }

    private static MemberState follower(final int memberId, final int leaderId, final long term) {
        return state(memberId, "FOLLOWER", leaderId, term);
    }

    private static MemberState state(final int memberId, final String role, final int leaderId, final long term) {
        return MemberState.of(
                memberId,
                health(Map.of(
                        "status", "UP", "role", role, "leaderId", leaderId, "term", term, "commitPosition", 4_096L)),
                List.of(new RecordingLog.Entry(0, term, 0, -1, 1, -1, RecordingLog.ENTRY_TYPE_TERM, null, true, 0, 0)));
    }

    private static NodeHealth health(final Map<String, Object> fields) {
        return HealthJson.readOrEmpty(new ObjectMapper().valueToTree(fields), NodeHealth.class);
    }
}
