package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the history check for a reader that has read up to sequence 10 from member 1 of a three-node cluster. */
class HistoryCheckTest {
    private static final List<Integer> SOURCES = List.of(1);
    private static final JournalPoint EARLIER = new JournalPoint(9, 900, -9);
    private static final JournalPoint READ = new JournalPoint(10, 1_000, -10);
    private static final JournalPoint LATER = new JournalPoint(11, 1_100, -11);
    private static final int MANY = 10;

    private final FrameChain delivered = new FrameChain();
    private ClusterSurvey survey;
    private int surveys;
    private long nowNs;
    private HistoryCheck check = check(JournalPoint.START);

    @Test
    void shouldStopAheadOfTheLeaderOnlyAfterThreeSurveys() {
        survey(2, leader(EARLIER), follower(1, 5));
        assertThat(check.fault()).isNull();
        assertThat(check.isConfirmed(SOURCES)).isFalse();
        survey(1, leader(EARLIER), follower(1, 5));
        assertThat(check.fault().kind()).isEqualTo(JournalFault.Kind.AHEAD);
    }

    @Test
    void shouldStopIfTheLeaderHasMoreEventsInFewerBytes() {
        survey(3, leader(new JournalPoint(12, 960, 7)), follower(1, 5));
        assertThat(check.fault().kind()).isEqualTo(JournalFault.Kind.DIVERGED);
    }

    @Test
    void shouldCompareTheStoredPointIfReadingStartsEarlier() {
        check = check(LATER);
        survey(3, leader(READ), follower(1, 5));
        assertThat(check.fault().kind()).isEqualTo(JournalFault.Kind.AHEAD);
    }

    @Test
    void shouldIgnoreLaggingFollowers() {
        survey(MANY, leader(READ), follower(1, 5), follower(2, 5));
        assertThat(check.fault()).isNull();
        assertThat(check.isConfirmed(SOURCES)).isTrue();
    }

    @Test
    void shouldIgnoreADeposedLeader() {
        survey(MANY, leader(EARLIER));
        survey(MANY, leader(EARLIER), follower(1, 6));
        assertThat(check.fault()).isNull();
        assertThat(check.isConfirmed(SOURCES)).isFalse();
    }

    @Test
    void shouldIgnoreALeaderThatIsElectingReplayingWaitingForItsDiskOrStalled() {
        survey(MANY, leader(EARLIER, true, 0, 0, 0), follower(1, 5), follower(2, 5));
        survey(MANY, leader(EARLIER, false, 32, 0, 0), follower(1, 5), follower(2, 5));
        survey(MANY, leader(EARLIER, false, 0, 32, 0), follower(1, 5), follower(2, 5));
        survey(MANY, leader(EARLIER, false, 0, 0, 2_000), follower(1, 5), follower(2, 5));
        assertThat(check.fault()).isNull();
    }

    @Test
    void shouldNotHoldOldReportsAgainstNewFrames() {
        survey(2, leader(EARLIER), follower(1, 5));
        delivered.set(LATER);
        survey(2, leader(READ), follower(1, 5));
        assertThat(check.fault()).isNull();
    }

    @Test
    void shouldNotSurveyWhileConfirmedFramesArrive() {
        survey(1, leader(READ), follower(1, 5));
        delivered.set(LATER);
        survey(1, leader(LATER), follower(1, 5));
        assertThat(surveys).isEqualTo(1);
    }

    @Test
    void shouldNoticeThatItsMemberHasBeenLeftBehind() {
        assertThat(survey(MANY, leader(LATER), follower(1, 4), follower(2, 5))).isTrue();
        assertThat(check.followsLeader(1)).isFalse();
        assertThat(check.isConfirmed(SOURCES)).isFalse();
        assertThat(check.fault()).isNull();
    }

    @Test
    void shouldAskMostlyTheLeaderAloneUntilSomethingChanges() {
        survey(15, leader(READ), follower(1, 5), follower(2, 5));
        assertThat(surveys).isEqualTo(2);

        assertThat(survey(1, leader(LATER), follower(1, 4), follower(2, 5))).isTrue();
        assertThat(check.followsLeader(1)).isFalse();
    }

    @Test
    void shouldAskEveryMemberWhileOneIsMissingOrTheLeaderContradictsTheReader() {
        survey(3, leader(READ), follower(1, 5));
        survey(2, leader(EARLIER), follower(1, 5), follower(2, 5));
        assertThat(surveys).isEqualTo(5);
    }

    private HistoryCheck check(final JournalPoint stored) {
        delivered.set(READ);
        return new HistoryCheck(this::startSurvey, delivered, stored, nowNs);
    }

    private CompletableFuture<ClusterSurvey> startSurvey(final ClusterSurvey earlier) {
        if (earlier != null && earlier.isUpheldBy(survey.reports().get(0))) {
            return CompletableFuture.completedFuture(earlier);
        }
        surveys++;
        return CompletableFuture.completedFuture(new ClusterSurvey(3, survey.reports()));
    }

    private boolean survey(final int times, final MemberReport... reports) {
        survey = new ClusterSurvey(3, List.of(reports));
        boolean isLeftBehind = false;
        for (int i = 0; i < times; i++) {
            nowNs += HistoryCheck.INTERVAL_NS;
            check.poll(nowNs, SOURCES);
            isLeftBehind = check.poll(nowNs, SOURCES);
        }
        return isLeftBehind;
    }

    private static MemberReport leader(final JournalPoint end) {
        return leader(end, false, 0, 0, 0);
    }

    private static MemberReport leader(
            final JournalPoint end,
            final boolean election,
            final long unexecuted,
            final long unrecorded,
            final long ageMs) {
        return new MemberReport(
                0,
                "LEADER",
                election,
                5,
                640,
                640 - unexecuted,
                end.sequence(),
                Long.toHexString(end.chainHash()),
                end.position(),
                end.position() - unrecorded,
                true,
                ageMs);
    }

    private static MemberReport follower(final int memberId, final long term) {
        return new MemberReport(memberId, "FOLLOWER", false, term, 64, 64, 1, "1", 100, 100, true, 0);
    }
}
