package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.gateway.protocol.json.ClientTime;
import io.unidatum.exchange.protocol.ProtocolLimits;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LimitsTest {
    @Test
    void shouldLoadTheExchangeForLongerThanItRemembersASignedRequest() {
        final long rememberedNs = TimeUnit.MILLISECONDS.toNanos(ClientTime.WINDOW_MS) + ProtocolLimits.RETRY_PERIOD_NS;

        assertThat(Limits.loadNs(new Settings(Map.of()))).isGreaterThan(rememberedNs);
    }

    @Test
    void shouldLiftOnlyRateLimits() {
        assertThat(Limits.LIFTED.keySet()).allMatch(name -> name.endsWith("_PER_SECOND"));
    }
}
