package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.HashIndex;
import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.command.OrderFields;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import java.util.function.IntConsumer;

/** All open orders, by id, by client order id and in the lists of their accounts. */
public final class OpenOrders {
    private final OrderRecords orders;
    private final AccountRecords accounts;
    private final OrderIndex byId;
    private final HashIndex byClientId = new HashIndex();
    private final AccountOrderLists byAccount;
    private final AccountPositions positions;
    private final OpenQuantities quantities;
    private final SnapshotBarrier barrier;
    private int size;

    public OpenOrders(
            final OrderRecords orders,
            final AccountRecords accounts,
            final KeyedHash hashing,
            final AccountOrderLists byAccount,
            final AccountPositions positions,
            final OpenQuantities quantities,
            final SnapshotBarrier barrier) {
        this.barrier = barrier;
        this.orders = orders;
        this.accounts = accounts;
        byId = new OrderIndex(hashing);
        this.byAccount = byAccount;

        this.positions = positions;
        this.quantities = quantities;
    }

    public int size() {
        return size;
    }

    /** The account's open order; NO_ORDER if the id is unknown or another account's. */
    public int get(final int account, final long orderId) {
        final int order = byId.find(orders, orderId);
        return order == NO_ORDER || orders.account(order) != account ? NO_ORDER : barrier.preserveOrder(order);
    }

    /** An open order of any account; NO_ORDER if the id is unknown. */
    public int get(final long orderId) {
        return barrier.preserveOrder(byId.find(orders, orderId));
    }

    /** The account's open order with a client order id that has been hashed; NO_ORDER if there is none. */
    public int get(final int account, final ClientOrderId clientOrderId) {
        final int hash = clientOrderId.hash();
        if (hash == ClientOrderId.NO_HASH) {
            return NO_ORDER;
        }
        for (int place = byClientId.first(hash); place != HashIndex.NONE; place = byClientId.next(place, hash)) {
            final int order = byClientId.number(place);
            if (orders.account(order) == account && orders.hasClientOrderId(order, clientOrderId)) {
                return barrier.preserveOrder(order);
            }
        }
        return NO_ORDER;
    }

    /** The account's open order that a command names; NO_ORDER if there is none. */
    public int named(final int account, final OrderFields name) {
        return name.orderId() != 0 ? get(account, name.orderId()) : get(account, name.clientOrderId());
    }

    /** Returns the order that most likely has this id, or NO_ORDER; see {@code Lookahead}. */
    public int likely(final long orderId) {
        return byId.likely(orderId);
    }

    /** The index by client order id, exposed for {@code Lookahead}. */
    public HashIndex byClientIdIndex() {
        return byClientId;
    }

    /** Prefetches what removing the order in a record would change. The record may be free or NO_ORDER. */
    public long touchEntries(final int record) {
        return orders.touchNeighbours(record)
                + byId.likely(orders.likelyId(record))
                + byClientId.touch(orders.likelyClientHash(record));
    }

    /** Visits all open orders in an unspecified order. */
    public void forEach(final IntConsumer consumer) {
        for (int record = orders.firstRecord(); record < orders.endRecord(); record = orders.recordAfter(record)) {
            if (orders.holdsOpenOrder(record)) {
                consumer.accept(record);
            }
        }
    }

    public void add(final int order) {
        final int account = orders.account(order);
        final long id = orders.id(order);
        index(account, order);
        byAccount.add(account, order, id);
    }

    /** Adds an order from a snapshot. The caller must call {@link AccountOrderLists#sort} after loading all orders. */
    public void restore(final int order) {
        index(orders.account(order), order);
        byAccount.restore(orders.account(order), order);
    }

    public void remove(final int order) {
        final int account = orders.account(order);
        final boolean isQuote = orders.has(order, OrderFlag.MASS_QUOTE);
        final boolean isLimited = accounts.isLimited(account);
        final int clientHash = orders.clientHash(order);
        size--;
        orders.markClosed(order);
        accounts.countOpenOrders(account, -1);
        AccountOrderLists.remove(orders, accounts, account, order);
        byId.remove(orders, order);
        if (clientHash != ClientOrderId.NO_HASH) {
            byClientId.remove(clientHash, order);
        }
        if (isQuote) {
            positions.removeQuote(order);
        }
        if (isLimited) {
            quantities.recount(order);
        }
    }

    private void index(final int account, final int order) {
        final int clientHash = orders.clientHash(order);
        final boolean isQuote = orders.has(order, OrderFlag.MASS_QUOTE);
        final boolean isLimited = accounts.isLimited(account);
        accounts.countOpenOrders(account, 1);
        byId.add(orders, order);
        orders.markOpen(order);
        byId.makeRoomFor(orders, ++size);
        if (clientHash != ClientOrderId.NO_HASH) {
            byClientId.add(clientHash, order);
        }
        if (isQuote) {
            positions.of(order).obtainQuotes().add(order, orders);
        }
        if (isLimited) {
            quantities.recount(order);
        }
    }
}
