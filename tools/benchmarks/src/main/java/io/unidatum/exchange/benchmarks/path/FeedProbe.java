package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import java.io.IOException;
import java.util.List;

/**
 * Sends the orders whose updates the feed benchmark times. Each sells a small part of one large bid, and so causes one
 * trade, one change of the book and one fill for the seller. No other load uses its market or its accounts.
 */
final class FeedProbe implements AutoCloseable {
    static final String SYMBOL = "ETH/USD";
    static final int TAKER = AccountKeys.FIRST_ACCOUNT + AccountKeys.ACCOUNTS - 1;

    private static final int MAKER = TAKER - 1;
    private static final String PRICE = "10";

    private final Poller poller = new Poller();
    private final RestOrder sale;
    private final HttpLine line;
    private RestOrder request;
    private volatile long respondedNs;

    /** Connects and places the bid, which lasts for a million sales. */
    FeedProbe(final int port, final AccountKeys keys) throws IOException, InterruptedException {
        sale = new RestOrder(keys.of(TAKER), SYMBOL, "sell", "0.0001", PRICE);
        line = new HttpLine(poller, port, () -> request.nextRequest(), response -> respondedNs = System.nanoTime());
        poller.start();
        send(new RestOrder(keys.of(MAKER), SYMBOL, "buy", "100", PRICE));
    }

    /** Sends an order, and returns the time until its response in ns. */
    long sell() throws InterruptedException {
        final long startNs = System.nanoTime();
        send(sale);
        return respondedNs - startNs;
    }

    @Override
    public void close() throws IOException {
        poller.close();
    }

    private void send(final RestOrder order) throws InterruptedException {
        request = order;
        if (Load.start(List.of(line), 0).await().accepted() != 1) {
            throw new IllegalStateException("an order in " + SYMBOL + " was rejected");
        }
    }
}
