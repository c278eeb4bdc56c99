package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.engine.JournalVenue;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Twenty market makers quote in ten markets, and cancel each quote after 50 to 150 ms. One order in 40 is a customer's
 * IOC order, which fills one quote on average. So 95 % of all orders are cancelled.
 */
final class MakerFlow implements TraderFlow {
    private static final int MAKERS = 20;
    private static final int CUSTOMERS = 100;
    private static final int MARKETS = 10;
    private static final int ORDERS_PER_TAKER = 40;
    private static final int MAX_TICKS = 20;
    private static final int MAX_LOTS = 20;
    private static final long MIN_LIFE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_LIFE_NS = TimeUnit.MILLISECONDS.toNanos(150);
    private static final long FIRST_CLIENT_NUMBER = 1_000_000_000L;

    private final Queue<Quote> quotes = new PriorityQueue<>(Comparator.comparingLong(Quote::cancelAtNs));
    private final long[] quoteCounts = new long[MAKERS];
    private final SplittableRandom random;
    private final boolean hasUuids;

    /** Each maker counts its client order ids, unless they are random UUIDs. */
    MakerFlow(final boolean hasUuids, final long seed) {
        this.hasUuids = hasUuids;
        random = new SplittableRandom(seed);
    }

    @Override
    public int accounts() {
        return MAKERS + CUSTOMERS;
    }

    @Override
    public int markets() {
        return MARKETS;
    }

    @Override
    public void next(final JournalVenue venue) {
        while (!quotes.isEmpty() && quotes.peek().cancelAtNs() <= venue.time()) {
            final Quote quote = quotes.remove();
            venue.cancel(quote.maker(), quote.clientId());
        }
        final int market = random.nextInt(MARKETS);
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final int lots = 1 + random.nextInt(MAX_LOTS);
        if (random.nextInt(ORDERS_PER_TAKER) == 0) {
            venue.order(MAKERS + random.nextInt(CUSTOMERS), market, side, TimeInForce.IOC, -MAX_TICKS, lots, "");
        } else {
            final int maker = random.nextInt(MAKERS);
            final String clientId = nextClientId(maker);
            venue.order(maker, market, side, TimeInForce.GTC, 1 + random.nextInt(MAX_TICKS), lots, clientId);
            quotes.add(new Quote(maker, clientId, venue.time() + random.nextLong(MIN_LIFE_NS, MAX_LIFE_NS)));
        }
    }

    private String nextClientId(final int maker) {
        return hasUuids
                ? new UUID(random.nextLong(), random.nextLong()).toString()
                : "quote-" + (FIRST_CLIENT_NUMBER + quoteCounts[maker]++);
    }

    private record Quote(int maker, String clientId, long cancelAtNs) {}
}
