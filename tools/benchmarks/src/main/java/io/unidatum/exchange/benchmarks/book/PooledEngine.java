package io.unidatum.exchange.benchmarks.book;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.OrderBookListener;
import io.unidatum.exchange.book.PooledOrderBook;
import io.unidatum.exchange.book.TimeInForce;

/** Adapts {@link PooledOrderBook}, the exchange's book with an order id index, to the benchmark. */
final class PooledEngine implements BookEngine {
    private final Events events = new Events();
    private final PooledOrderBook book = new PooledOrderBook(events);

    @Override
    public String name() {
        return "PooledOrderBook";
    }

    PooledOrderBook book() {
        return book;
    }

    @Override
    public void run(final BookFlow flow, final int from, final int to, final Reports reports) {
        events.reports = reports;
        final long[] words = flow.words();
        for (int at = from * BookFlow.STRIDE, end = to * BookFlow.STRIDE; at < end; at += BookFlow.STRIDE) {
            final long head = words[at];
            final long id = words[at + 1];
            final long price = words[at + 2];
            final long quantity = words[at + 3];
            reports.message(at / BookFlow.STRIDE, head);
            switch (BookFlow.kind(head)) {
                case BookFlow.NEW_GTC ->
                    book.submitLimit(id, side(head), price, quantity, TimeInForce.GTC, BookFlow.user(head));
                case BookFlow.NEW_IOC ->
                    book.submitLimit(id, side(head), price, quantity, TimeInForce.IOC, BookFlow.user(head));
                case BookFlow.CANCEL -> book.cancel(id);
                case BookFlow.REDUCE -> book.reduce(id, price);
                default -> book.replace(id, price, quantity);
            }
        }
    }

    @Override
    public void sweep(final boolean sell, final long orderId, final Reports reports) {
        events.reports = reports;
        book.submitLimit(
                orderId,
                sell ? BookSide.SELL : BookSide.BUY,
                sell ? 1 : Long.MAX_VALUE,
                Long.MAX_VALUE,
                TimeInForce.IOC,
                0);
    }

    private static BookSide side(final long head) {
        return BookFlow.isSell(head) ? BookSide.SELL : BookSide.BUY;
    }

    private static final class Events implements OrderBookListener {
        private Reports reports = new Reports();

        @Override
        public void accepted(final long orderId, final BookSide side, final long price, final long quantity) {
            reports.accepted(orderId, price, quantity);
        }

        @Override
        public void cancelled(
                final long orderId, final BookSide side, final long price, final long leaves, final CancelCause cause) {
            reports.cancelled(orderId, side == BookSide.SELL, price);
        }

        @Override
        public void replaced(final long orderId, final long newPrice, final long newLeaves) {
            reports.replaced(orderId, newPrice, newLeaves);
        }

        @Override
        public void traded(
                final long makerId,
                final long takerId,
                final long price,
                final long quantity,
                final long makerLeaves,
                final long takerLeaves) {
            reports.traded(makerId, takerId, price, quantity);
        }

        @Override
        public void rejected(final long orderId, final RejectCause cause) {
            reports.rejected(orderId);
        }
    }
}
