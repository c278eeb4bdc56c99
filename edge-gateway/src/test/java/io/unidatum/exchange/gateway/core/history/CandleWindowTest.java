package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CandleWindowTest {
    private static final long MINUTE = 60_000_000_000L;

    @Test
    void shouldCountFromTheGivenStartOrBackFromTheRunningCandle() {
        assertThat(window(0)).isEqualTo(new CandleWindow(CandleInterval.MINUTE, 100 * MINUTE, 101 * MINUTE));
        assertThat(window(TradingHistory.LATEST))
                .isEqualTo(new CandleWindow(CandleInterval.MINUTE, 199 * MINUTE, 200 * MINUTE));
    }

    private static CandleWindow window(final long fromNs) {
        return CandleWindow.of(CandleInterval.MINUTE, fromNs, Long.MAX_VALUE, 2, 100 * MINUTE + 1, 200 * MINUTE + 1);
    }
}
