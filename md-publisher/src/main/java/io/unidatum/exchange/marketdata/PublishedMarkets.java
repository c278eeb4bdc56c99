package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.market.BookBuilder;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Maintains all markets from journal events. Books and trades may be restored to different sequences, so each skips the
 * events that it already includes. Not thread safe.
 */
final class PublishedMarkets {
    private final BookBuilder<PublishedMarket> books = new BookBuilder<>(this::create, new PooledOrders());
    private final Map<String, SavedTrades.SavedMarket> savedBySymbol = new HashMap<>();
    private final TradeDecoder trade = new TradeDecoder();
    private final PublishedMarketListener listener;
    private long booksKnownTo;
    private long tradesKnownTo;

    PublishedMarkets(final PublishedMarketListener listener) {
        this.listener = listener;
        books.listener(listener);
    }

    /** Every market, by instrument id. */
    List<PublishedMarket> all() {
        return books.all();
    }

    /** A number that increases whenever a market is added or has a book event. */
    long revision() {
        return books.revision();
    }

    int encodingVersion() {
        return books.encodingVersion();
    }

    /** Returns a market. Throws if neither the state image nor the journal has created it. */
    PublishedMarket market(final long instrumentId) {
        return books.book(instrumentId);
    }

    PublishedMarket add(final long instrumentId, final String symbol) {
        return books.add(instrumentId, symbol);
    }

    /** Returns the handler that loads the books from a state image. */
    SnapshotMessageHandler imageHandler() {
        return books;
    }

    /**
     * Restores saved trades. For a market newer than the state image, this is deferred until the journal creates it.
     */
    void restoreTrades(final SavedTrades saved) {
        tradesKnownTo = saved.point().sequence();
        savedBySymbol.putAll(saved.markets());
        all().forEach(this::restoreTradesOf);
    }

    /** Records that the books already include all events up to a sequence. */
    void booksKnownTo(final long sequence) {
        booksKnownTo = sequence;
    }

    /** The sequence to which the books were restored. */
    long booksKnownTo() {
        return booksKnownTo;
    }

    /** Gives up the trades up to the state image's sequence. Each window opens at the image's last price. */
    void skipTradesTo(final long sequence) {
        tradesKnownTo = sequence;
        all().forEach(market -> market.window().openAt(market.lastPrice()));
    }

    /** Applies an event of the journal. */
    void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (sequence > booksKnownTo) {
            books.onEvent(time, templateId, buffer, offset, blockLength, version);
        }
        if (sequence > tradesKnownTo && templateId == TradeDecoder.TEMPLATE_ID) {
            trade.wrap(buffer, offset, blockLength, version);
            onTrade(time);
        }
    }

    /** Flushes the command's changes to the listener. */
    void onCommandEnd() {
        books.flush();
    }

    /** Flushes the changes of an unfinished command if there are too many. */
    void onFrameEnd() {
        if (books.hasManyChanges()) {
            books.flush();
        }
    }

    /** Offers unflushed changes to the listener. Returns true if it consumed them all. */
    boolean flush() {
        return books.flush();
    }

    private PublishedMarket create(final long instrumentId, final String symbol) {
        final PublishedMarket market = new PublishedMarket(instrumentId, symbol);
        restoreTradesOf(market);
        return market;
    }

    private void restoreTradesOf(final PublishedMarket market) {
        final SavedTrades.SavedMarket saved = savedBySymbol.remove(market.symbol());
        if (saved != null) {
            market.window().openAt(saved.previousClose());
            saved.minutes().forEach(market.window()::restore);
            for (int i = saved.trades().size() - 1; i >= 0; i--) {
                market.keepTrade(saved.trades().get(i));
            }
        }
    }

    private void onTrade(final long time) {
        final PublishedMarket market = market(trade.instrumentId());
        final TradeKind kind = trade.kind() == TradeKind.AUCTION ? TradeKind.AUCTION : TradeKind.CONTINUOUS;
        final LastTrade last = new LastTrade(
                trade.instrumentSequence(),
                trade.tradeId(),
                trade.price(),
                trade.quantity(),
                trade.takerSide(),
                time,
                kind);
        // The market may already contain this trade. Redis is read and rewritten a few markets at a time, so some
        // markets may have been saved at a later sequence than the one from which the replay started.
        if (last.instrumentSequence() > market.lastTradeSequence()) {
            market.addTrade(last, trade.notional());
        }
        listener.onTrade(market, last);
    }
}
