package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.Candle;
import io.unidatum.exchange.gateway.core.history.CandleInterval;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.market.Markets;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.TestInstruments;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CandleTopicTest {
    private static final long SECOND = 1_000_000_000L;
    private static final InstrumentInfo DEC_USD =
            TestInstruments.listed(1, "DEC/USD", 1, 2, "DEC", "USD", 1, 1, 1, 1, InstrumentStatus.OPEN, 0);

    private long nowSecond = 5;

    @Test
    void shouldSendTheCloseOfEachCandleHoweverLateTheHistoryResponds() {
        final List<String> told = new ArrayList<>();
        final Markets markets = new Markets(null, Runnable::run);
        final Core core =
                new Core(null, null, null, null, null, history(), null, markets, null, null, null, null, null);
        final CandleTopic topic = new CandleTopic("", DEC_USD, CandleInterval.SECOND, core);
        topic.add(sent -> told.add(
                sent.messages().get(0).text(false).replaceAll(".*\"t\":([0-9]+)000,.*\"x\":(\\w+).*", "$1 $2")));
        nowSecond = 9;
        topic.onTick(Topic.TICKS_PER_SECOND);
        topic.onTick(2 * Topic.TICKS_PER_SECOND);
        assertThat(told).containsExactly("5 false", "5 true", "6 true", "7 true", "8 true", "9 false");
    }

    /** Returns a history with one candle for each second up to now. */
    private TradingHistory history() {
        return (TradingHistory) Proxy.newProxyInstance(
                TradingHistory.class.getClassLoader(),
                new Class<?>[] {TradingHistory.class},
                (proxy, method, asked) -> {
                    final long fromNs = (long) asked[2];
                    final List<Candle> candles = new ArrayList<>();
                    for (long s = fromNs == TradingHistory.LATEST ? nowSecond : fromNs / SECOND; s <= nowSecond; s++) {
                        final BigInteger none = BigInteger.ZERO;
                        candles.add(new Candle(s * SECOND, (s + 1) * SECOND, 1, 1, 1, 1, none, none, 0, none, none, 0));
                    }
                    return CompletableFuture.completedFuture(candles);
                });
    }
}
