package io.unidatum.exchange.gateway.market;

/** Is told what happens in a market, once for each list of feed messages. On the hub's event loop. */
public interface MarketFollower {
    /** The book has changed up to an instrument sequence, perhaps behind the levels that are followed. */
    void onBook(SideChange bids, SideChange asks, long sequence);

    /** There are trades that there were not before: {@link Market#tradesBehind} has them. */
    void onTrades();
}
