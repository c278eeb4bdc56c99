package io.unidatum.exchange.client.journal;

import static io.unidatum.exchange.client.journal.LiveSwitch.SETTLE_NS;
import static io.unidatum.exchange.client.journal.LiveSwitch.SILENCE_NS;
import static io.unidatum.exchange.client.journal.LiveSwitch.STALL_NS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LiveSwitchTest {
    private final LiveSwitch liveSwitch = new LiveSwitch();

    @Test
    void shouldKeepReplayingUntilTheLiveFramesHaveSettled() {
        assertThat(liveSwitch.isLive(0, 0, 2 * SETTLE_NS)).isFalse();

        liveSwitch.onInStep(2 * SETTLE_NS);

        assertThat(liveSwitch.isLive(0, 0, 3 * SETTLE_NS - 1)).isFalse();
        assertThat(liveSwitch.isLive(0, 0, 3 * SETTLE_NS)).isTrue();
    }

    @Test
    void shouldReplayAtOnceAfterAGapAndSettleAgain() {
        liveSwitch.onInStep(0);
        liveSwitch.onGap();
        assertThat(liveSwitch.isLive(0, 0, SETTLE_NS)).isFalse();

        liveSwitch.onInStep(SETTLE_NS);

        assertThat(liveSwitch.isLive(0, 0, 2 * SETTLE_NS - 1)).isFalse();
        assertThat(liveSwitch.isLive(0, 0, 2 * SETTLE_NS)).isTrue();
    }

    @Test
    void shouldReplayWhenTheLeaderFallsSilent() {
        liveSwitch.onInStep(0);

        assertThat(liveSwitch.isLive(0, 0, SILENCE_NS)).isTrue();
        assertThat(liveSwitch.isLive(0, 0, SILENCE_NS + 1)).isFalse();
    }

    @Test
    void shouldReplayOnlyIfAnArchiveStaysAheadWhileNothingArrives() {
        liveSwitch.onInStep(0);
        assertThat(liveSwitch.isLive(100, 100, 0)).isFalse();

        // The time before the archive was known to be ahead does not count, and neither does time with progress.
        assertThat(liveSwitch.isLive(100, 300, SETTLE_NS)).isTrue();
        assertThat(liveSwitch.isLive(200, 300, SETTLE_NS + 2 * STALL_NS)).isTrue();
        assertThat(liveSwitch.isLive(200, 300, SETTLE_NS + 3 * STALL_NS)).isTrue();

        assertThat(liveSwitch.isLive(200, 300, SETTLE_NS + 3 * STALL_NS + 1)).isFalse();
    }
}
