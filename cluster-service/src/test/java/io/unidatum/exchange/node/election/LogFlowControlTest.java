package io.unidatum.exchange.node.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogFlowControlTest {
    private static final long TERM = 1024 * 1024;
    private static final int WINDOW = 64 * 1024;
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final LogFlowControl pace = new LogFlowControl();
    private final Map<Long, Long> positions = new HashMap<>();
    private long nowNs = 1;
    private long limit;

    @BeforeEach
    void initialize() {
        pace.initialize(
                new MediaDriver.Context(), null, UdpChannel.parse("aeron:udp?endpoint=localhost:1"), 1, 1, 1, 0, (int)
                        TERM);
        positions.put(1L, 0L);
        positions.put(2L, 0L);
    }

    @Test
    void shouldFollowTheFastestWhileTheOthersAreClose() {
        positions.put(1L, TERM / 8);
        assertThat(sendAll(MS)).isEqualTo(TERM / 8 + WINDOW);
    }

    @Test
    void shouldHoldBackForAReceiverThatFallsBehind() {
        positions.put(1L, TERM / 4);
        assertThat(sendAll(MS)).isEqualTo(TERM / 4);
        positions.put(2L, TERM / 8);
        assertThat(sendAll(MS)).isEqualTo(TERM / 4 + WINDOW);
    }

    @Test
    void shouldStopWaitingForOneThatStallsUntilItMovesAgain() {
        positions.put(1L, TERM / 4);
        assertThat(sendAll(400 * MS)).isEqualTo(TERM / 4);
        assertThat(sendAll(200 * MS)).isEqualTo(TERM / 4 + WINDOW);

        positions.put(2L, TERM / 4);
        sendAll(5_000 * MS);
        positions.put(1L, TERM * 5 / 8);
        assertThat(sendAll(MS)).isEqualTo(TERM / 2);
    }

    @Test
    void shouldNotWaitForAReceiverThatIsUnreachableOrGone() {
        positions.put(1L, TERM / 2);
        assertThat(sendAll(MS)).isEqualTo(TERM / 2 + WINDOW);

        sendAll(MS);
        positions.remove(2L);
        sendAll(2_000 * MS);
        positions.put(1L, TERM);
        assertThat(sendAll(MS)).isEqualTo(TERM + WINDOW);
    }

    /** Simulates a sender that is limited only by flow control, for the given duration. */
    private long sendAll(final long ns) {
        final long endNs = nowNs + ns;
        do {
            nowNs = Math.min(endNs, nowNs + MS);
            positions.forEach((id, position) -> pace.onReceiver(id, position, WINDOW, nowNs));
            limit = pace.onIdle(nowNs, limit, limit, false);
        } while (nowNs < endNs);
        return limit;
    }
}
