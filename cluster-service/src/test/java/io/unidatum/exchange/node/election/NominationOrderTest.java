package io.unidatum.exchange.node.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ClusterMember;
import org.junit.jupiter.api.Test;

class NominationOrderTest {
    private final ClusterMember[] members = ClusterMember.parse("0,a,a,a,a,a|1,b,b,b,b,b|2,c,c,c,c,c");

    @Test
    void shouldLetMembersWithEqualLogsStandOneAfterTheOther() {
        for (final ClusterMember member : members) {
            member.leadershipTermId(4).logPosition(640);
        }

        assertThat(new int[] {turn(0), turn(1), turn(2)}).containsExactly(0, 1, 2);
    }

    @Test
    void shouldWaitForNoMemberThatIsSilent() {
        members[1].leadershipTermId(4).logPosition(640);
        members[2].leadershipTermId(4).logPosition(640);

        assertThat(new int[] {turn(1), turn(2)}).containsExactly(0, 2);
    }

    @Test
    void shouldKeepMembersApartWhateverTheirLogs() {
        members[0].leadershipTermId(3).logPosition(640);
        members[1].leadershipTermId(4).logPosition(320);
        members[2].leadershipTermId(4).logPosition(640);

        assertThat(new int[] {turn(0), turn(1), turn(2)}).containsExactly(0, 1, 2);
    }

    private int turn(final int memberId) {
        return (int) Math.round(new NominationOrder(memberId, () -> members).nextDouble() * members.length);
    }
}
