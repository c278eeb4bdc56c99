package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.engine.JournalVenue;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.SplittableRandom;

/**
 * Every second order fills the one before it, in one market and without client order ids. First each account trades
 * once, so that it has a position. From then on the accounts are chosen at random.
 */
final class TradingFlow implements TraderFlow {
    private static final int MAX_TICKS = 20;
    private static final int MAX_LOTS = 20;

    private final int accounts;
    private final SplittableRandom random;
    private int maker;
    private int lots;
    private boolean makerBuys;

    TradingFlow(final int accounts, final long seed) {
        this.accounts = accounts;
        random = new SplittableRandom(seed);
    }

    @Override
    public int accounts() {
        return accounts;
    }

    @Override
    public int markets() {
        return 1;
    }

    @Override
    public void next(final JournalVenue venue) {
        final long index = venue.orders();
        if (index % 2 == 0) {
            maker = index < accounts ? (int) index : random.nextInt(accounts);
            makerBuys = random.nextBoolean();
            lots = 1 + random.nextInt(MAX_LOTS);
            final int ticks = 1 + random.nextInt(MAX_TICKS);
            venue.order(maker, 0, makerBuys ? Side.BUY : Side.SELL, TimeInForce.GTC, ticks, lots, "");
        } else {
            final int taker = index < accounts ? (int) index : (maker + 1 + random.nextInt(accounts - 1)) % accounts;
            venue.order(taker, 0, makerBuys ? Side.SELL : Side.BUY, TimeInForce.IOC, -MAX_TICKS, lots, "");
        }
    }
}
