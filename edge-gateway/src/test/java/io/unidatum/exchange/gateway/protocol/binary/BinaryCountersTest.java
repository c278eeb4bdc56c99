package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import org.junit.jupiter.api.Test;

class BinaryCountersTest {
    @Test
    void shouldCountRejectsOfTheGatewayAndTheClusterUnderOneName() {
        try (Metrics metrics = new Metrics("gateway")) {
            final BinaryCounters counters = new BinaryCounters(metrics, () -> 0, () -> 0);
            counters.onReject(RejectCode.WINDOW_FULL);
            counters.onOutcome(RejectReason.INSUFFICIENT_BALANCE, 1_000);
            counters.onOutcome(RejectReason.NONE, 1_000);

            assertThat(metrics.scrape())
                    .contains("exchange_gateway_binary_rejects_total{code=\"WINDOW_FULL\",component=\"gateway\"} 1.0")
                    .contains("exchange_gateway_binary_rejects_total{code=\"INSUFFICIENT_BALANCE\"")
                    .contains("exchange_gateway_binary_outcomes_total{component=\"gateway\"} 2.0")
                    .doesNotContain("code=\"NONE\"");
        }
    }
}
