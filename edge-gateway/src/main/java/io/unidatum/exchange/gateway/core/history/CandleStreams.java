package io.unidatum.exchange.gateway.core.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.core.market.FeedListener;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.MarketListener;
import io.unidatum.exchange.gateway.core.market.MarketMessage;
import io.unidatum.exchange.gateway.core.market.Markets;
import io.unidatum.exchange.gateway.core.market.Subscription;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Manages live candle streams. Each is initialised from history and then updated from the feed's trades. Confined to
 * the hub's event loop.
 */
public final class CandleStreams implements FeedListener {
    /** Delay before the clock closes a candle, to allow for trades that are still in transit. */
    private static final long GRACE_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final TradingHistory history;
    private final MarketHub hub;
    private final Executor hubLoop;
    private final Map<Integer, Map<CandleInterval, CandleStream>> streams = new HashMap<>();
    private final Set<CandleStream> reading = new HashSet<>();
    private long retryNs = System.nanoTime();

    public CandleStreams(final TradingHistory history, final Markets markets) {
        this.history = history;
        this.hub = markets.hub();
        this.hubLoop = markets.loop();
    }

    /**
     * Subscribes. The last candles and the confirmation are sent as soon as they have been read.
     *
     * @param id the client's request id, echoed in the confirmation; null if there is none.
     */
    public Subscription subscribe(
            final MarketListener listener,
            final InstrumentInfo instrument,
            final CandleInterval interval,
            final JsonNode id) {
        final CandleStream stream = streams.computeIfAbsent(
                        instrument.instrumentId(), market -> new EnumMap<>(CandleInterval.class))
                .computeIfAbsent(interval, key -> new CandleStream(instrument, interval));
        final CandleSubscription subscription = new CandleSubscription(listener, this, stream, id);
        stream.members().add(subscription);
        if (stream.isKnown()) {
            subscription.begin(MarketMessage.of(stream.snapshot()));
        } else {
            read(stream);
        }
        return subscription;
    }

    void end(final CandleSubscription subscription, final CandleStream stream) {
        stream.members().remove(subscription);
        if (stream.members().isEmpty()) {
            of(stream.instrument().instrumentId()).remove(stream.interval(), stream);
        }
    }

    /** Publishes changed candles. Must be called several times a second. */
    public void onTimer() {
        if (System.nanoTime() - retryNs >= 0) {
            retryNs = System.nanoTime() + RETRY_NS;
            all().filter(stream -> !stream.isKnown()).forEach(this::read);
        }
        if (!hub.isStale(false)) {
            final long timeNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - GRACE_NS;
            all().forEach(stream -> stream.publish(timeNs));
        }
    }

    @Override
    public void on(final LiveMarket market, final FeedMessage message) {
        if (message instanceof FeedMessage.Trade trade) {
            of(trade.instrumentId()).values().forEach(stream -> stream.onTrade(trade));
        } else if (message instanceof FeedMessage.Restart restart) {
            of(restart.instrumentId()).values().forEach(stream -> {
                stream.onMissingTrades();
                read(stream);
            });
        }
    }

    private Map<CandleInterval, CandleStream> of(final int instrumentId) {
        return streams.getOrDefault(instrumentId, Map.of());
    }

    private Stream<CandleStream> all() {
        return streams.values().stream().flatMap(market -> market.values().stream());
    }

    private void read(final CandleStream stream) {
        if (!reading.add(stream)) {
            return;
        }
        stream.beginReading();
        history.candles(
                        stream.instrument(),
                        stream.interval(),
                        TradingHistory.LATEST,
                        Long.MAX_VALUE,
                        CandleStream.KEPT)
                .whenCompleteAsync(
                        (candles, failure) -> {
                            reading.remove(stream);
                            if (failure == null && !stream.onRead(candles)) {
                                read(stream);
                            }
                        },
                        hubLoop);
    }
}
