package io.unidatum.exchange.benchmarks.book;

import io.unidatum.exchange.book.BookLevel;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PooledOrderBook;
import io.unidatum.exchange.book.TimeInForce;
import java.util.Random;

/**
 * Builds a flow. Each message is also applied to a private book, to track the open orders and their remaining
 * quantities. Buyers and sellers are different users, so there are no self-trades.
 */
final class FlowBuilder {
    private static final int USERS = 500;

    final Random random;
    private final OpenOrders open;
    private final PooledOrderBook book;
    private final FlowWriter writer = new FlowWriter();
    private int fill;
    private int nextId = 1;

    FlowBuilder(final long seed) {
        random = new Random(seed);
        open = new OpenOrders();
        book = new PooledOrderBook(open);
    }

    OpenOrders open() {
        return open;
    }

    int messages() {
        return writer.messages();
    }

    /** Returns the best price of a side, or {@code otherwise} if the side is empty. */
    long best(final BookSide side, final long otherwise) {
        final BookLevel level = book.best(side);
        return level == null ? otherwise : level.price();
    }

    void add(final BookSide side, final long price, final long quantity) {
        submit(BookFlow.NEW_GTC, TimeInForce.GTC, side, Math.max(1, price), quantity);
    }

    void immediate(final BookSide side, final long price, final long quantity) {
        submit(BookFlow.NEW_IOC, TimeInForce.IOC, side, Math.max(1, price), quantity);
    }

    void cancel(final int id) {
        write(BookFlow.CANCEL, open.isSell(id), id, 0, 0);
        book.cancel(id);
    }

    /** Reduces an order by a random amount, or cancels it if only one lot remains. */
    void reduceSome(final int id) {
        final long leaves = open.leaves(id);
        if (leaves == 1) {
            cancel(id);
            return;
        }
        final long left = 1 + random.nextInt((int) leaves - 1);
        write(BookFlow.REDUCE, open.isSell(id), id, left, leaves - left);
        book.reduce(id, left);
    }

    void move(final int id, final long price) {
        final long leaves = open.leaves(id);
        write(BookFlow.MOVE, open.isSell(id), id, Math.max(1, price), leaves);
        book.replace(id, Math.max(1, price), leaves);
    }

    /** Ends the set-up phase; subsequent messages are measured. */
    void measureFromHere() {
        fill = writer.messages();
    }

    BookFlow build(final String name) {
        return writer.build(name, fill);
    }

    private void submit(
            final int kind, final TimeInForce timeInForce, final BookSide side, final long price, final long quantity) {
        final boolean sell = side == BookSide.SELL;
        final int id = nextId++;
        final long user = write(kind, sell, id, price, quantity);
        book.submitLimit(id, side, price, quantity, timeInForce, user);
    }

    private long write(final int kind, final boolean sell, final int id, final long price, final long quantity) {
        final long user = kind <= BookFlow.NEW_IOC ? 1 + random.nextInt(USERS) + (sell ? USERS : 0) : open.user(id);
        writer.write(BookFlow.head(kind, sell, user), id, price, quantity);
        if (kind <= BookFlow.NEW_IOC) {
            open.expect(id, user, price);
        }
        return user;
    }
}
