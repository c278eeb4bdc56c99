package io.unidatum.exchange.gateway.core.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.market.Channel;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.MarketMessage;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The live candles of one market and interval, shared by all subscribers. Confined to the hub's event loop. */
final class CandleStream {
    static final int KEPT = 100;

    private static final int MAX_EARLY = 10_000;

    private final InstrumentInfo instrument;
    private final CandleInterval interval;
    private final Set<CandleSubscription> members = new LinkedHashSet<>();
    private final List<FeedMessage.Trade> early = new ArrayList<>();
    private CandleTail tail;
    private boolean tradesMissing;

    CandleStream(final InstrumentInfo instrument, final CandleInterval interval) {
        this.instrument = instrument;
        this.interval = interval;
    }

    InstrumentInfo instrument() {
        return instrument;
    }

    CandleInterval interval() {
        return interval;
    }

    Set<CandleSubscription> members() {
        return members;
    }

    boolean isKnown() {
        return tail != null;
    }

    /** Starts buffering trades until {@link #onRead} is called. */
    void beginReading() {
        tail = null;
        early.clear();
        tradesMissing = false;
    }

    void onMissingTrades() {
        tradesMissing = true;
    }

    /** Initialises the stream from stored candles and buffered trades. Returns false if trades were lost meanwhile. */
    boolean onRead(final List<Candle> candles) {
        if (tradesMissing || early.size() > MAX_EARLY) {
            return false;
        }
        tail = new CandleTail(interval, KEPT, candles);
        early.forEach(tail::add);
        early.clear();
        tail.changes();
        final MarketMessage snapshot = MarketMessage.of(snapshot());
        members.forEach(member -> member.begin(snapshot));
        return true;
    }

    void onTrade(final FeedMessage.Trade trade) {
        if (tail != null) {
            tail.add(trade);
        } else if (early.size() <= MAX_EARLY) {
            early.add(trade);
        }
    }

    /** Advances to the given time and publishes the changed candles. */
    void publish(final long timeNs) {
        if (tail == null) {
            return;
        }
        tail.moveTo(timeNs);
        final List<Candle> changes = tail.changes();
        if (!changes.isEmpty()) {
            final MarketMessage update = MarketMessage.of(text(changes, false));
            members.forEach(member -> member.offer(update));
        }
    }

    String snapshot() {
        return text(tail.all(), true);
    }

    String subscribed(final JsonNode id) {
        final ObjectNode json = Json.object().put("type", "subscribed");
        if (id != null) {
            json.set("id", id);
        }
        return Json.text(json.put("channel", Channel.CANDLES.text())
                .put("symbol", instrument.symbol())
                .put("interval", interval.text()));
    }

    private String text(final List<Candle> candles, final boolean isSnapshot) {
        final ObjectNode json = Json.object()
                .put("type", Channel.CANDLES.text())
                .put("channel", Channel.CANDLES.text())
                .put("snapshot", isSnapshot)
                .put("symbol", instrument.symbol())
                .put("interval", interval.text());
        final ArrayNode list = json.putArray("candles");
        candles.forEach(candle -> list.add(candle.toJson(!tail.isRunning(candle))));
        return Json.text(json);
    }
}
