package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendPacerTest {
    private static final long MS = 1_000_000;

    private final SendPacer pacer = new SendPacer(true);

    @Test
    void shouldSendALoneCommandAtOnceEvenBehindAQuery() {
        assertThat(pacer.holdNs(0, 1, -MS)).isZero();
        pacer.onReleased(1, -MS);

        assertThat(pacer.holdNs(1, 2, 0)).isZero();
        assertThat(pacer.shouldWake(2)).isTrue();
    }

    @Test
    void shouldHoldCommandsWithoutWakeUpsUntilTheEarlierOnesAreAnswered() {
        pacer.onReleased(3, 0);

        assertThat(pacer.holdNs(3, 5, MS)).isPositive();
        assertThat(pacer.shouldWake(6)).isFalse();
        assertThat(pacer.holdNs(0, 3, 2 * MS)).isZero();
        assertThat(pacer.shouldWake(4)).isTrue();
    }

    @Test
    void shouldStopWaitingForLostResponses() {
        pacer.onReleased(3, 0);

        assertThat(pacer.holdNs(3, 4, SendPacer.MAX_HOLD_NS - 1)).isOne();
        assertThat(pacer.holdNs(3, 4, SendPacer.MAX_HOLD_NS)).isZero();
        assertThat(pacer.shouldWake(5)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"3, 256", "1024, 256", "1600, 400", "2048, 512", "4000, 512"})
    void shouldSendAGroupAtOnceIfItIsLargeBesideTheCommandsInFlight(final int inFlight, final int group) {
        pacer.onReleased(3, 0);

        assertThat(pacer.holdNs(inFlight, inFlight + group - 1, MS)).isPositive();
        assertThat(pacer.shouldWake(inFlight + group)).isTrue();
        assertThat(pacer.holdNs(inFlight, inFlight + group, MS)).isZero();
    }

    @Test
    void shouldLingerUntilMostSendersOfALargeGroupHaveReturned() {
        send(50, 50);

        assertThat(pacer.holdNs(0, 44, MS)).isPositive();
        assertThat(pacer.shouldWake(45)).isTrue();
        assertThat(pacer.holdNs(0, 45, MS)).isZero();
    }

    @Test
    void shouldLingerForTwoRoundTripsAtMost() {
        send(50, 50);

        assertThat(pacer.holdNs(0, 1, MS)).isEqualTo(2 * MS);
        assertThat(pacer.holdNs(0, 1, 3 * MS)).isZero();
    }

    @Test
    void shouldLimitTheLingerAfterAStall() {
        send(50, 50);

        assertThat(pacer.holdNs(0, 1, 1_000 * MS)).isEqualTo(SendPacer.MAX_LINGER_NS);
    }

    @Test
    void shouldNotLingerAfterOneClientsBatch() {
        send(1, 50);

        assertThat(pacer.holdNs(0, 1, MS)).isZero();
    }

    @Test
    void shouldHoldNothingWhenDisabled() {
        final SendPacer disabled = new SendPacer(false);
        disabled.onReleased(50, 0);

        assertThat(disabled.holdNs(50, 51, MS)).isZero();
        assertThat(disabled.shouldWake(52)).isTrue();
    }

    private void send(final int submissions, final int commands) {
        pacer.onReleased(submissions, 0);
        pacer.holdNs(commands, commands, 0);
    }
}
