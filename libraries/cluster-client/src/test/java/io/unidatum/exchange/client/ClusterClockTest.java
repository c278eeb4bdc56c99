package io.unidatum.exchange.client;

import static io.unidatum.exchange.client.ConnectedDispatcher.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterClockTest {
    private static final long START = 1_800_000_000L * SECOND;

    private final ClusterClock clock = new ClusterClock();

    @Test
    void shouldNotFallBackForResponsesThatHaveWaitedThroughAPause() {
        clock.onClusterTime(START, 0);

        clock.onClusterTime(START + 1, 36 * SECOND);
        clock.onClusterTime(START + 2, 36 * SECOND + 1);

        assertThat(clock.timeNs(37 * SECOND)).isEqualTo(START + 37 * SECOND);
    }

    @Test
    void shouldRememberAJumpUntilTheClusterIsRestoredToAnEarlierTime() {
        clock.onClusterTime(START, 0);
        clock.onClusterTime(START + 61 * SECOND, SECOND);
        clock.onClusterTime(START + 62 * SECOND + SECOND / 16, 2 * SECOND);
        clock.onNewSession();
        clock.onClusterTime(START + 63 * SECOND, 3 * SECOND);
        assertThat(clock.lastJumpNs()).isEqualTo(START + 61 * SECOND);

        clock.onNewSession();
        clock.onClusterTime(START, 4 * SECOND);
        assertThat(clock.lastJumpNs()).isEqualTo(START);
    }

    @Test
    void shouldFollowAClusterWhoseTimeJumpsAheadOrFallsBehind() {
        clock.onClusterTime(START, 0);
        clock.onClusterTime(START + 3_600 * SECOND, 1);
        assertThat(clock.timeNs(1)).isEqualTo(START + 3_600 * SECOND);

        clock.onClusterTime(START + 3_600 * SECOND, 2 * SECOND);
        clock.onClusterTime(START + 3_602 * SECOND, 4 * SECOND);
        assertThat(clock.timeNs(4 * SECOND)).isEqualTo(START + 3_602 * SECOND);

        clock.onNewSession();
        clock.onClusterTime(START, 5 * SECOND);
        assertThat(clock.timeNs(5 * SECOND)).isEqualTo(START);
    }
}
