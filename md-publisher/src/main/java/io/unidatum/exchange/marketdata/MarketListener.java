package io.unidatum.exchange.marketdata;

/** Receives market changes on the journal reader's thread. */
interface MarketListener {
    /** Called for each trade. The book does not yet reflect the later events of the same command. */
    void onTrade(Market market, LastTrade trade);

    /**
     * Called when a market has changes after its flushed sequence, normally at the end of a command.
     *
     * @return true if the changes were consumed; false to be called again later with the accumulated changes.
     */
    boolean onBookChange(Market market);
}
