package io.unidatum.exchange.benchmarks.curve;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClosedLoopRatesTest {
    @Test
    void shouldRaiseOnlyAnOverloadThatOrderEntryCouldAccept() {
        assertThat(new ClosedLoopRates(1_000, 1_100).offered(200)).isEqualTo(2_000);
        assertThat(new ClosedLoopRates(1_000, 3_000).offered(150)).isEqualTo(1_500);
        assertThat(new ClosedLoopRates(1_000, 3_000).offered(200)).isEqualTo(3_900);
    }
}
