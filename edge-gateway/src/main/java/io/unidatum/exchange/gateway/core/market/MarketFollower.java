package io.unidatum.exchange.gateway.core.market;

/** Receives a market's changes once per batch of feed messages, on the hub's event loop. */
public interface MarketFollower {
    /** Called when the book has advanced to a sequence. The change may lie beyond the subscribed depth. */
    void onBook(SideChange bids, SideChange asks, long sequence);

    /** Called when new trades are available from {@link LiveMarket#tradesAfter}. */
    void onTrades();
}
