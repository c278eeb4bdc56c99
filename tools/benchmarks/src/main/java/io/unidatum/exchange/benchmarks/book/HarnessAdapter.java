package io.unidatum.exchange.benchmarks.book;

import io.unidatum.exchange.book.BookLevel;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PooledOrderBook;

/** The Java half of {@code tools/flows-adapter}, which calls it through JNI. */
final class HarnessAdapter {
    private static final int WARM_UP_ORDERS = 20_000;

    private final ReportLog log = new ReportLog();
    private final BookFlow batch;
    private PooledEngine engine;

    /**
     * Warms up the JIT compiler as the benchmark's own Java adapters do, using short flows with other seeds and
     * throwaway books.
     *
     * @param messages the array that the caller fills with each batch, laid out as in a {@link BookFlow}.
     */
    HarnessAdapter(final long[] messages, final int warmUps) {
        batch = new BookFlow("batch", messages, 0, messages.length / BookFlow.STRIDE);
        for (int round = 0; round < warmUps; round++) {
            for (final PublicFlow kind : PublicFlow.values()) {
                final BookFlow flow = kind.generate(WARM_UP_ORDERS, round);
                engine = new PooledEngine();
                for (int first = 0; first < flow.messages(); first += batch.messages()) {
                    final int count = Math.min(batch.messages(), flow.messages() - first);
                    System.arraycopy(flow.words(), first * BookFlow.STRIDE, messages, 0, count * BookFlow.STRIDE);
                    play(count);
                }
            }
        }
        engine = new PooledEngine();
        System.gc();
    }

    /** Processes the first {@code count} messages of the batch and returns the number of reports. */
    int play(final int count) {
        log.clear();
        engine.run(batch, 0, count, log);
        return log.size();
    }

    long[] reports() {
        return log.words();
    }

    long bestPrice(final boolean sell) {
        final BookLevel best = engine.book().best(sell ? BookSide.SELL : BookSide.BUY);
        final long none = sell ? Long.MAX_VALUE : Long.MIN_VALUE;
        return best == null ? none : best.price();
    }

    long quantityAt(final boolean sell, final long price) {
        final PooledOrderBook book = engine.book();
        final BookLevel level = book.level(sell ? BookSide.SELL : BookSide.BUY, price);
        return level == null ? 0 : level.quantity();
    }
}
