package io.unidatum.exchange.drills.probe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutageMeterTest {
    private long nowNs;
    private final OutageMeter meter = new OutageMeter(() -> nowNs);

    @Test
    void shouldCountFailedAttemptsButNotThePauseAfterASuccess() {
        meter.onAttempt();
        nowNs += 5;
        meter.onAttempt();
        nowNs += 2;
        meter.onSuccess();
        nowNs += 100;
        meter.onAttempt();
        nowNs += 1;
        meter.onSuccess();

        assertThat(meter.outage()).hasNanos(7);
    }

    @Test
    void shouldCountAnUnfinishedWaitFromTheStartOfTheWindow() {
        meter.onAttempt();
        nowNs += 100;
        meter.beginWindow();
        nowNs += 3;

        assertThat(meter.outage()).hasNanos(3);
    }

    @Test
    void shouldNotTakeAnEarlierOperationAsProofOfRecovery() {
        meter.onAttempt();
        final long beforeFault = meter.attempts();
        meter.onSuccess();
        assertThat(meter.hasSucceededAfter(beforeFault)).isFalse();

        meter.onAttempt();
        meter.onSuccess();
        assertThat(meter.hasSucceededAfter(beforeFault)).isTrue();
    }
}
