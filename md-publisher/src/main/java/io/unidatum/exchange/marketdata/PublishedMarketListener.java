package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.market.BookListener;

/** Receives market changes on the journal reader's thread. */
interface PublishedMarketListener extends BookListener<PublishedMarket> {
    /** Called for each trade. The book does not yet reflect the later events of the same command. */
    void onTrade(PublishedMarket market, LastTrade trade);
}
