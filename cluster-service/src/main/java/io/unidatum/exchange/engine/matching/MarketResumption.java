package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.state.trading.Instrument;

/** Notified when an auction has traded or an instrument resumes trading, so that conditional orders can trigger. */
public interface MarketResumption {
    /** Elects the conditional orders that are triggered by the auction's price range, in ticks. */
    void onAuctionTraded(Instrument instrument, long lowestTicks, long highestTicks);

    /** Called when the instrument becomes open or post-only, so that elected orders can execute. */
    void onResumed(Instrument instrument);
}
