package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.Candle;
import io.unidatum.exchange.gateway.core.history.CandleInterval;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.spotapi.Decimals;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Streams the current candle and each closed candle, from the same source as REST. */
final class CandleTopic extends PollingTopic<List<Candle>> {
    private final InstrumentInfo instrument;
    private final CandleInterval interval;
    private final TradingHistory history;
    private Candle lastPublished;

    CandleTopic(final String name, final InstrumentInfo instrument, final CandleInterval interval, final Core core) {
        super(
                name,
                (interval == CandleInterval.SECOND ? 1 : 2) * TICKS_PER_SECOND,
                core.markets().loop());
        this.instrument = instrument;
        this.interval = interval;
        this.history = core.history();
    }

    @Override
    void onJoined(final Listener listener) {
        if (lastPublished == null) {
            poll();
        } else {
            publishTo(listener, json(lastPublished, false));
        }
    }

    /** Reads from the last published candle onwards, so that no candle's close is missed after a delay. */
    @Override
    CompletableFuture<List<Candle>> fetch() {
        return lastPublished == null
                ? history.candles(instrument, interval, TradingHistory.LATEST, Long.MAX_VALUE, 1)
                : history.candles(
                        instrument, interval, lastPublished.startNs(), Long.MAX_VALUE, TradingHistory.MAX_ROWS);
    }

    @Override
    void onResult(final List<Candle> candles) {
        for (int i = 0; i < candles.size(); i++) {
            final Candle candle = candles.get(i);
            final boolean isRunning = i == candles.size() - 1;
            if (!isRunning || !candle.equals(lastPublished)) {
                publish(json(candle, !isRunning));
            }
        }
        if (!candles.isEmpty()) {
            lastPublished = candles.get(candles.size() - 1);
        }
    }

    private ObjectNode json(final Candle candle, final boolean isClosed) {
        final ObjectNode json = event("kline", instrument);
        json.putObject("k")
                .<ObjectNode>set("t", Timestamp.of(candle.startNs()))
                .<ObjectNode>set("T", Timestamp.of(candle.endNs() - 1))
                .put("s", instrument.compactSymbol())
                .put("i", interval.text())
                .put("f", -1)
                .put("L", -1)
                .put("o", Decimals.text(candle.open()))
                .put("c", Decimals.text(candle.close()))
                .put("h", Decimals.text(candle.high()))
                .put("l", Decimals.text(candle.low()))
                .put("v", Decimals.text(candle.volume()))
                .put("n", candle.trades())
                .put("x", isClosed)
                .put("q", Decimals.text(candle.quoteVolume()))
                .put("V", Decimals.text(candle.takerBuyVolume()))
                .put("Q", Decimals.text(candle.takerBuyQuoteVolume()))
                .put("B", "0");
        return json;
    }
}
