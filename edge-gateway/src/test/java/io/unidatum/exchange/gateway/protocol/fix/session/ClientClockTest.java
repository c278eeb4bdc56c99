package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import quickfix.Message;
import quickfix.field.SendingTime;

class ClientClockTest {
    private static final long SECOND = 1_000;

    /** The client's clock is 50 s behind. */
    private final ClientClock clock = new ClientClock(0, 50 * SECOND);

    @Test
    void shouldNotTakeTheBacklogOfAPauseForAWrongClock() {
        for (int sent = 100; sent <= 400; sent++) {
            assertThat(receive(sent, 450)).isEqualTo(sent + 50);
        }
    }

    @Test
    void shouldLearnAtOnceThatTheLogonWasDelayed() {
        assertThat(receive(10, 51)).isEqualTo(51);
        assertThat(receive(11, 90)).isEqualTo(52);
    }

    @Test
    void shouldFollowAClockThatFallsBehind() {
        receive(200, 280);

        assertThat(receive(400, 480)).isEqualTo(480);
    }

    /** Takes and returns seconds. The result is when the message was sent, on the gateway's clock. */
    private long receive(final long sent, final long now) {
        final Message message = new Message();
        message.getHeader()
                .setUtcTimeStamp(
                        SendingTime.FIELD, LocalDateTime.ofInstant(Instant.ofEpochSecond(sent), ZoneOffset.UTC));
        clock.onMessage(message, now * SECOND);
        return clock.toLocalMs(sent * SECOND) / SECOND;
    }
}
