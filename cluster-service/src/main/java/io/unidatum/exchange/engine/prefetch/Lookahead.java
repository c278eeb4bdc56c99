package io.unidatum.exchange.engine.prefetch;

import io.unidatum.exchange.book.BookLookahead;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.base.HashIndex;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.AccountPosition;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.Sender;
import org.agrona.DirectBuffer;

/**
 * Prefetches the data that upcoming commands will need, so that their cache misses overlap. With a million accounts and
 * orders, little of the state is cached, and executing commands one by one would serialise the misses.
 *
 * <p>Prefetching runs in stages. Each stage is a short loop over the whole group that follows the references loaded by
 * the previous stage, so the loads within a stage are independent. It does not change the state, and no result depends
 * on it: the commands are only hints, and the objects they refer to may be gone by the time they execute.
 *
 * <p>A stage costs more than it saves if its data is already cached. While the state is small, indexes, books and
 * makers are therefore not prefetched.
 */
public final class Lookahead {
    private static final int SIZE = ExpectedCommands.SIZE;
    private static final int MAKERS = 2;
    /** With up to this many orders, their indexes stay in a core's cache of 1 MiB. */
    private static final int CACHED_ORDERS = 1 << 15;

    private static final int CACHED_BOOKS = 4;

    private final ExchangeState state;
    private final ExpectedCommands commands;
    private final byte[] beginning = new byte[ExpectedCommands.MAX_READ_LENGTH];
    private final BookLookahead books = new BookLookahead(SIZE, MAKERS);
    private final Account[] accounts = new Account[SIZE * MAKERS];
    private final Instrument[] instruments = new Instrument[SIZE];
    private final AccountPosition[] positions = new AccountPosition[SIZE * (MAKERS + 1)];
    private final EngineOrder[] orders = new EngineOrder[SIZE * MAKERS];
    private int orderCount;
    private boolean isLarge;
    private boolean assumesLarge;
    /** Accumulates the loaded values, so that the compiler cannot eliminate the loads. */
    private long sum;

    public Lookahead(final ExchangeState state) {
        this.state = state;
        commands = new ExpectedCommands(state.hashing);
    }

    /** Adds a command and returns whether there is room for another. */
    public boolean add(final DirectBuffer buffer, final int offset, final int length) {
        final boolean isInBuffer = offset >= 0 && length >= 0 && length <= buffer.capacity() - offset;
        final int copied = isInBuffer ? Math.min(length, beginning.length) : 0;
        if (copied > 0) {
            buffer.getBytes(offset, beginning, 0, copied);
        }
        return add(beginning, 0, copied);
    }

    /** As {@link #add(DirectBuffer, int, int)}, for a command that is known to lie within its array. */
    public boolean add(final byte[] bytes, final int offset, final int length) {
        return commands.add(bytes, offset, length, isLarge);
    }

    /** Prefetches for the added commands, clears the group and returns its size. */
    public int read() {
        sum += readRequests() + readNamedOrders() + readNeighbours() + readOwnAccounts();
        // Orders that are cancelled go back to the pool, so only the excess of new orders comes from deeper in it.
        sum += state.orderPool.touch(commands.count() - 2 * orderCount);
        if (isLarge) {
            sum += readSlots(commands.newHashes) + readEntries();
            if (assumesLarge || state.instruments.size() > CACHED_BOOKS) {
                sum += readBooks() + readMakers() + readPositions();
            }
        }
        isLarge = assumesLarge || state.openOrders.size() > CACHED_ORDERS;
        final int count = commands.count();
        commands.clear();
        return count;
    }

    /** Prefetches the part of a sender's window into which the outcomes of its next commands will be written. */
    public void readWindow(final Sender sender, final long firstNumber, final int count) {
        sum += sender.touch(firstNumber, count);
    }

    /** Runs all stages from now on. For tests, whose state is small. */
    void assumeLarge() {
        assumesLarge = true;
    }

    /** Returns a value that depends on every load. */
    long sum() {
        return sum;
    }

    private long readRequests() {
        long read = 0;
        for (int i = 0; i < commands.requestHashes.size; i++) {
            read += state.requests.touch(commands.requestHashes.values[i]);
        }
        return read;
    }

    /** Finds and prefetches the orders that will be cancelled or amended. */
    private long readNamedOrders() {
        final HashIndex index = state.openOrders.byClientIdIndex();
        orderCount = 0;
        for (int i = 0; i < commands.orderIds.size; i++) {
            final EngineOrder order = state.openOrders.likely(commands.orderIds.values[i]);
            if (order != null) {
                orders[orderCount++] = order;
            }
        }
        long read = isLarge ? readSlots(commands.namedHashes) : 0;
        for (int i = 0; i < commands.namedHashes.size; i++) {
            final int place = index.first(commands.namedHashes.values[i]);
            if (place != HashIndex.NONE) {
                orders[orderCount++] = state.orderPool.get(index.number(place));
            }
        }
        // A new order usually reuses the one that was just cancelled, and writes more of it than the cancel reads.
        for (int i = 0; i < orderCount; i++) {
            read += orders[i].touchAll();
        }
        return read;
    }

    private long readNeighbours() {
        long read = 0;
        for (int i = 0; i < orderCount; i++) {
            read += orders[i].touch();
        }
        return read;
    }

    private long readSlots(final ExpectedCommands.LongList hashes) {
        final HashIndex index = state.openOrders.byClientIdIndex();
        long read = 0;
        for (int i = 0; i < hashes.size; i++) {
            read += index.touch(hashes.values[i]);
        }
        return read;
    }

    /** Prefetches what is needed to remove the current orders. */
    private long readEntries() {
        long read = 0;
        for (int i = 0; i < orderCount; i++) {
            read += state.openOrders.touch(orders[i]) + orders[i].touchBook();
        }
        return read;
    }

    private long readOwnAccounts() {
        int found = 0;
        for (int i = 0; i < commands.accounts.size; i++) {
            final Account account = state.accounts.get(commands.accounts.values[i]);
            if (account != null) {
                accounts[found++] = account;
            }
        }
        return readAccounts(found);
    }

    private long readAccounts(final int count) {
        long read = 0;
        for (int i = 0; i < count; i++) {
            read += accounts[i].touch();
        }
        for (int i = 0; i < count; i++) {
            read += accounts[i].touchBalances();
        }
        return read;
    }

    private long readBooks() {
        final int count = commands.newHashes.size;
        long read = 0;
        for (int i = 0; i < orderCount; i++) {
            read += orders[i].instrument.touch();
        }
        for (int i = 0; i < count; i++) {
            final Instrument instrument = state.instruments.get(commands.instruments[i]);
            instruments[i] = instrument;
            if (instrument != null) {
                read += instrument.touch() + instrument.book.touch() + instrument.triggers.touch();
            }
        }
        books.clear();
        for (int i = 0; i < count; i++) {
            final Instrument instrument = instruments[i];
            if (instrument != null && commands.prices[i] > 0) {
                final BookSide side = commands.buys[i] ? BookSide.BUY : BookSide.SELL;
                if (commands.takes[i]) {
                    books.addTaker(instrument.book, side);
                } else {
                    books.add(instrument.book, side, instrument.ticks(commands.prices[i]));
                }
            }
        }
        return read + books.read();
    }

    /** Makes the expected makers the current orders, and prefetches them and their accounts. */
    private long readMakers() {
        orderCount = books.makerCount();
        long read = 0;
        for (int i = 0; i < orderCount; i++) {
            orders[i] = (EngineOrder) books.maker(i);
            read += orders[i].touchAll() + orders[i].makerNotional;
        }
        for (int i = 0; i < orderCount; i++) {
            accounts[i] = orders[i].account;
        }
        return read + readNeighbours() + readEntries() + readAccounts(orderCount);
    }

    /** Prefetches the positions of the expected takers and makers. */
    private long readPositions() {
        int found = 0;
        for (int i = 0; i < commands.newHashes.size; i++) {
            final Account taker = commands.takes[i] ? state.accounts.get(commands.newAccounts[i]) : null;
            if (taker != null && instruments[i] != null) {
                positions[found++] = state.positions.get(taker, instruments[i]);
            }
        }
        for (int i = 0; i < orderCount; i++) {
            positions[found++] = state.positions.get(orders[i].account, orders[i].instrument);
        }
        long read = 0;
        for (int i = 0; i < found; i++) {
            final AccountPosition position = positions[i];
            if (position != null) {
                read += position.position.quantity();
            }
        }
        return read;
    }
}
