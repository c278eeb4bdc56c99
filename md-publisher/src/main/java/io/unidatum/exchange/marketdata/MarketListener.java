package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.market.BookListener;

/** Receives market changes on the journal reader's thread. */
interface MarketListener extends BookListener<Market> {
    /** Called for each trade. The book does not yet reflect the later events of the same command. */
    void onTrade(Market market, LastTrade trade);
}
