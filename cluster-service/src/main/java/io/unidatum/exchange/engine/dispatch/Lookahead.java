package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.state.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.HashIndex;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.command.OrderFields;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.OrderRecords;
import io.unidatum.exchange.protocol.CommandIdentity;

/**
 * Loads the records that the next commands will need, so that their cache misses overlap. Java has no prefetch
 * instruction, so this uses ordinary reads. Each stage is a short loop over all commands that follows the indexes which
 * the previous stage has loaded, and the loads within a stage are therefore independent.
 *
 * <p>It changes nothing, and no result depends on it: the commands have not been validated, and the records may be
 * free by the time they execute.
 */
final class Lookahead {
    /** The number of commands that are decoded and prefetched together. */
    static final int SIZE = Integer.getInteger("window", 32);

    static final int MODE = Integer.getInteger("mode", 15);

    private final ExchangeState state;
    private final OrderRecords orders;
    private final AccountRegistry accounts;
    private final int[] owners = new int[SIZE];
    private final int[] hashes = new int[SIZE];
    private final int[] namedHashes = new int[SIZE];
    private final int[] leaving = new int[SIZE];
    private final int[] placing = new int[SIZE];
    private final int[] met = new int[SIZE];
    private int placingCount;
    private int namedCount;
    private int leavingCount;

    /** Accumulates the loaded values, so that the compiler cannot eliminate the loads. */
    private long sum;

    Lookahead(final ExchangeState state) {
        this.state = state;
        this.orders = state.orders;
        this.accounts = state.accounts;
    }

    void prefetch(final Command[] commands, final int count) {
        if (MODE == 0) {
            return;
        }
        sum += sort(commands, count);
        if ((MODE & 2) != 0) {
            sum += readAccounts(count);
        }
        if ((MODE & 4) != 0) {
            sum += readClientIds();
        }
        if ((MODE & 8) != 0) {
            sum += readLeaving();
        }
        if ((MODE & 16) != 0) {
            sum += readBooks(commands);
        }
    }

    private long sort(final Command[] commands, final int count) {
        long read = 0;
        placingCount = 0;
        namedCount = 0;
        leavingCount = 0;
        for (int i = 0; i < count; i++) {
            final Command command = commands[i];
            final OrderFields order = command.order();
            owners[i] = accounts.find(command.account());
            if (command.placesOrder()) {
                hashes[placingCount] = order.clientOrderId().hash();
                placing[placingCount++] = i;
            } else if (command.namesOrder() && order.orderId() != 0) {
                leaving[leavingCount++] = state.openOrders.likely(order.orderId());
            } else if (command.namesOrder()) {
                namedHashes[namedCount++] = order.clientOrderId().hash();
            }
            if (command.isIdentifiedBy(CommandIdentity.REQUEST_ID)) {
                read += state.requests.touch(state.hashing.of(command.requestIdHigh(), command.requestIdLow()));
            }
        }
        return read;
    }

    private long readAccounts(final int count) {
        long read = 0;
        for (int i = 0; i < count; i++) {
            read += accounts.touch(owners[i]);
        }
        return read;
    }

    private long readClientIds() {
        final HashIndex index = state.openOrders.byClientIdIndex();
        long read = 0;
        for (int i = 0; i < placingCount; i++) {
            read += index.touch(hashes[i]);
        }
        for (int i = 0; i < namedCount; i++) {
            read += index.touch(namedHashes[i]);
        }
        for (int i = 0; i < placingCount; i++) {
            read += index.touchFreeSlot(hashes[i]);
        }
        for (int i = 0; i < namedCount; i++) {
            leaving[leavingCount++] = index.likely(namedHashes[i]);
        }
        return read;
    }

    private long readLeaving() {
        final HashIndex index = state.openOrders.byClientIdIndex();
        long read = 0;
        for (int i = 0; i < leavingCount; i++) {
            read += orders.touch(leaving[i]) + state.accountOrders.touch(leaving[i]);
        }
        for (int i = 0; i < leavingCount; i++) {
            read += orders.touchNeighbours(leaving[i], index);
        }
        return read;
    }

    private long readBooks(final Command[] commands) {
        for (int i = 0; i < placingCount; i++) {
            final OrderFields order = commands[placing[i]].order();
            final Instrument instrument = state.instruments.get(order.instrumentId());
            met[i] = instrument == null
                    ? NO_ORDER
                    : instrument.book.touch(order.sideOrdinal(), instrument.ticks(order.price()));
        }
        long read = 0;
        for (int i = 0; i < placingCount; i++) {
            read += orders.touch(met[i]);
        }
        return read;
    }
}
