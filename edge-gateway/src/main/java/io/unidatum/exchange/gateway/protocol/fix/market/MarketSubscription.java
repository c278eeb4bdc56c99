package io.unidatum.exchange.gateway.protocol.fix.market;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.market.MarketFollower;
import io.unidatum.exchange.gateway.core.market.SideChange;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import java.util.List;
import java.util.function.Consumer;
import quickfix.Message;

/**
 * One client's subscription to one market. A slow client skips updates, and later receives a fresh book and those
 * missed trades that are still retained. Confined to the hub's event loop.
 */
final class MarketSubscription implements MarketFollower {
    private final FixClient client;
    private final MarketRequest request;
    private final InstrumentInfo instrument;
    private final LiveMarket market;
    private final Consumer<MarketSubscription> behind;
    private final SharedEntries shared;
    private boolean needsBook;
    private long lastUpdate;
    private long lastTradeId;

    /** The cache key of a book update's entries. Subscribers of the same depth share their change objects. */
    private record BookKey(SideChange change, boolean hasBids, boolean hasAsks, long previousUpdate) {}

    private record TradesKey(int instrumentId, long firstId, long lastId) {}

    /** {@code behind} is called when data is held back, and must schedule a call to {@link #catchUp}. */
    MarketSubscription(
            final FixClient client,
            final MarketRequest request,
            final InstrumentInfo instrument,
            final LiveMarket market,
            final SharedEntries shared,
            final Consumer<MarketSubscription> behind) {
        this.client = client;
        this.request = request;
        this.instrument = instrument;
        this.market = market;
        this.shared = shared;
        this.behind = behind;
    }

    void begin() {
        needsBook = request.hasBook();
        final List<FeedMessage.Trade> latest = market.latestTrades(1);
        lastTradeId = latest.isEmpty() ? 0 : latest.get(0).tradeId();
        market.follow(this, request.hasBook() ? request.depth() : 0);
        catchUp();
    }

    void end() {
        market.leave(this, request.depth());
    }

    MarketRequest request() {
        return request;
    }

    InstrumentInfo instrument() {
        return instrument;
    }

    /** Returns the book sequence last sent to the client. */
    long lastUpdate() {
        return lastUpdate;
    }

    @Override
    public void onBook(final SideChange bids, final SideChange asks, final long sequence) {
        if (needsBook || !client.hasRoom()) {
            needsBook = true;
            catchUp();
        } else if (request.hasBids() && bids.hasChanges() || request.hasAsks() && asks.hasChanges()) {
            send(
                    new BookKey(bids, request.hasBids(), request.hasAsks(), lastUpdate),
                    message -> MarketMessages.changes(message, this, bids, asks, sequence));
            lastUpdate = sequence;
        }
    }

    @Override
    public void onTrades() {
        catchUp();
    }

    /** Sends any outstanding snapshot and trades, unless the client is back-pressured. */
    void catchUp() {
        if (!client.hasRoom()) {
            behind.accept(this);
            return;
        }
        if (needsBook && market.book().isKnown()) {
            needsBook = false;
            lastUpdate = market.book().sequence();
            client.send(MarketMessages.book(request, instrument, market), 0);
        }
        final List<FeedMessage.Trade> trades = request.hasTrades() ? market.tradesAfter(lastTradeId) : List.of();
        if (!trades.isEmpty()) {
            lastTradeId = trades.get(trades.size() - 1).tradeId();
            send(
                    new TradesKey(instrument.instrumentId(), trades.get(0).tradeId(), lastTradeId),
                    message -> MarketMessages.trades(message, this, trades));
        }
        if (needsBook) {
            behind.accept(this);
        }
    }

    private void send(final Object key, final Consumer<Message> entries) {
        client.send(shared.refresh(request.id(), key, entries), 0);
    }
}
