package io.unidatum.exchange.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClockSkewTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClockSkew skew = new ClockSkew();

    @Test
    void shouldKnowNothingBeforeTheFirstCommand() {
        skew.sample(1_000_000, 0, 0);
        skew.sample(1_000_000, 0, 60 * SECOND_NS);

        assertThat(skew.skewMs()).isZero();
    }

    @Test
    void shouldTakeTheSmallestDifferenceOfAWindow() {
        skew.sample(1_000_900, 1_000_000, 0);
        skew.sample(1_000_520, 1_000_000, SECOND_NS);
        assertThat(skew.skewMs()).isZero();
        skew.sample(1_001_400, 1_000_500, 10 * SECOND_NS);

        assertThat(skew.skewMs()).isEqualTo(520);
    }

    @Test
    void shouldReportAClockThatIsBehindAndForgetThePreviousWindow() {
        skew.sample(1_000_000, 1_003_000, 0);
        skew.sample(1_000_000, 1_003_000, 10 * SECOND_NS);
        assertThat(skew.skewMs()).isEqualTo(-3_000);

        skew.sample(2_000_000, 2_000_000, 20 * SECOND_NS);
        assertThat(skew.skewMs()).isZero();
    }
}
