package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.base.HashIndex;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.command.OrderFields;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.OrderRecords;
import io.unidatum.exchange.protocol.CommandIdentity;

/**
 * Loads the records that the next commands will need, so that their cache misses overlap. Java has no prefetch
 * instruction, so this uses ordinary reads. Each stage is a short loop that follows the indexes which the previous
 * stage has loaded, and the loads within a stage are therefore independent.
 *
 * <p>It changes no state, and no result depends on what it reads: the commands have not been validated, and the records
 * may be free by the time they execute. The commands keep only their accounts' records, which never move.
 */
final class Lookahead {
    /** The number of commands that are decoded and prefetched together. */
    static final int SIZE = 64;

    private final ExchangeState state;
    private final OrderRecords orders;
    private final AccountRegistry accounts;
    private final MarketLookahead markets;
    private final int[] owners = new int[SIZE];
    private final int[] hashes = new int[SIZE];
    private final int[] namedHashes = new int[SIZE];
    private final int[] leaving = new int[SIZE];
    private final long[] orderIds = new long[SIZE];
    private final long[] requestHashes = new long[SIZE];
    private int idCount;
    private int requestCount;
    private int placingCount;
    private int namedCount;
    private int leavingCount;

    /** Accumulates the loaded values, so that the compiler cannot eliminate the loads. */
    private long sum;

    Lookahead(final ExchangeState state) {
        this.state = state;
        this.orders = state.orders;
        this.accounts = state.accounts;
        this.markets = new MarketLookahead(state);
    }

    /** Notes the keys of a command. Call this right after decoding it, while the processor can predict its type. */
    void add(final Command command) {
        final OrderFields order = command.order();
        if (command.placesOrder()) {
            hashes[placingCount++] = order.clientOrderId().hash();
        } else if (command.namesOrder() && order.orderId() != 0) {
            orderIds[idCount++] = order.orderId();
        } else if (command.namesOrder()) {
            namedHashes[namedCount++] = order.clientOrderId().hash();
        }
        if (command.isIdentifiedBy(CommandIdentity.REQUEST_ID)) {
            requestHashes[requestCount++] = state.hashing.of(command.requestIdHigh(), command.requestIdLow());
        }
    }

    /** Prefetches for the commands that have been added since the last call. */
    void prefetch(final Command[] commands, final int count) {
        findAccounts(commands, count);
        findOrdersById();
        sum += readRequests() + readAccounts(count) + readClientIds() + readLeaving();
        if (markets.isWorthwhile()) {
            sum += markets.read(commands, count, leaving, leavingCount);
        }
        placingCount = 0;
        namedCount = 0;
        idCount = 0;
        requestCount = 0;
    }

    private void findAccounts(final Command[] commands, final int count) {
        for (int i = 0; i < count; i++) {
            final int account = accounts.find(commands[i].account());
            commands[i].knownAccount(account);
            owners[i] = account;
        }
    }

    private void findOrdersById() {
        for (int i = 0; i < idCount; i++) {
            leaving[i] = state.openOrders.likely(orderIds[i]);
        }
        leavingCount = idCount;
    }

    private long readRequests() {
        long read = 0;
        for (int i = 0; i < requestCount; i++) {
            read += state.requests.touch(requestHashes[i]);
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

    /** Loads the orders that will be cancelled or amended. Those named by id come first. */
    private long readLeaving() {
        long read = 0;
        for (int i = 0; i < leavingCount; i++) {
            read += orders.touch(leaving[i]);
        }
        for (int i = 0; i < idCount; i++) {
            leaving[i] = orders.likelyWithId(leaving[i], orderIds[i]);
            read += orders.touch(leaving[i]);
        }
        for (int i = 0; i < leavingCount; i++) {
            read += orders.touchLevel(leaving[i]) + state.openOrders.touchEntries(leaving[i]);
        }
        return read;
    }
}
