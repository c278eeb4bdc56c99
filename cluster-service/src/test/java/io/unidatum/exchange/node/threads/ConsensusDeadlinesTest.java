package io.unidatum.exchange.node.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusTimes;
import org.junit.jupiter.api.Test;

class ConsensusDeadlinesTest {
    private static final long MS = 1_000_000;
    private static final long NOW_NS = 60_000 * MS;

    private final ConsensusDeadlines deadlines = new ConsensusDeadlines(100 * MS, 1_000 * MS);
    private final Times times = new Times();

    @Test
    void shouldSleepUntilTheLeadersNextHeartbeat() {
        times.isLeader = true;
        times.commitNoticeNs = NOW_NS - 30 * MS;

        assertThat(deadlines.delayNs(times)).isEqualTo(70 * MS);
    }

    @Test
    void shouldSleepUntilTheFollowersNextReport() {
        times.reportNs = NOW_NS - 30 * MS;

        assertThat(deadlines.delayNs(times)).isEqualTo(70 * MS);
    }

    @Test
    void shouldWakeOnlyTheLeaderForTheStateMachinesTimer() {
        times.timerNs = NOW_NS + 42 * MS;
        assertThat(deadlines.delayNs(times)).isEqualTo(100 * MS);

        times.isLeader = true;
        assertThat(deadlines.delayNs(times)).isEqualTo(42 * MS);
    }

    @Test
    void shouldWakeAFollowerWhenTheLeaderTimesOut() {
        times.commitNoticeNs = NOW_NS - 960 * MS;

        assertThat(deadlines.delayNs(times)).isEqualTo(40 * MS + ConsensusDeadlines.TIMEOUT_CHECK_NS);
    }

    @Test
    void shouldWakeAFollowerWhenTheGraceAfterAnElectionEnds() {
        times.commitNoticeNs = NOW_NS - 2_000 * MS;
        times.graceEndNs = NOW_NS + 50 * MS;

        assertThat(deadlines.delayNs(times)).isEqualTo(50 * MS + ConsensusDeadlines.TIMEOUT_CHECK_NS);
    }

    @Test
    void shouldWakeTheLeaderWhenItsLastFollowerTimesOut() {
        times.isLeader = true;
        times.members[1].timeOfLastAppendPositionNs(NOW_NS - 30_000 * MS);
        assertThat(deadlines.delayNs(times)).isEqualTo(100 * MS);

        times.members[2].timeOfLastAppendPositionNs(NOW_NS - 960 * MS);
        assertThat(deadlines.delayNs(times)).isEqualTo(40 * MS + ConsensusDeadlines.TIMEOUT_CHECK_NS);
    }

    @Test
    void shouldRetryAnOverdueHeartbeatWithoutSpinning() {
        times.reportNs = NOW_NS - 500 * MS;

        assertThat(deadlines.delayNs(times)).isEqualTo(ConsensusDeadlines.POLL_NS);
    }

    @Test
    void shouldPollWhileTheModuleWaitsForWhatSendsNoSignal() {
        times.isPolling = true;

        assertThat(deadlines.delayNs(times)).isEqualTo(ConsensusDeadlines.POLL_NS);
    }

    private static final class Times implements ConsensusTimes {
        private final ClusterMember[] members = {member(0), member(1), member(2)};
        private boolean isLeader;
        private boolean isPolling;
        private long commitNoticeNs = NOW_NS;
        private long reportNs = NOW_NS;
        private long graceEndNs;
        private long timerNs = Long.MAX_VALUE;

        private static ClusterMember member(final int id) {
            return new ClusterMember(id, "", "", "", "", "", "").timeOfLastAppendPositionNs(NOW_NS);
        }

        @Override
        public long nowNs() {
            return NOW_NS;
        }

        @Override
        public boolean isLeader() {
            return isLeader;
        }

        @Override
        public boolean isPolling() {
            return isPolling;
        }

        @Override
        public long commitNoticeNs() {
            return commitNoticeNs;
        }

        @Override
        public long reportNs() {
            return reportNs;
        }

        @Override
        public long graceEndNs() {
            return graceEndNs;
        }

        @Override
        public long timerNs() {
            return timerNs;
        }

        @Override
        public ClusterMember[] members() {
            return members;
        }
    }
}
