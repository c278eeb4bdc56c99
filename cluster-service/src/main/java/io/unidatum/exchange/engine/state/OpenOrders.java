package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.engine.state.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.HashIndex;
import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.engine.base.OrderFlag;
import java.util.function.IntConsumer;

/** All open orders, by id, by client order id and in the lists of their accounts. */
public final class OpenOrders {
    private final OrderRecords orders;
    private final AccountRecords accounts;
    private final OrderIndex byId;
    private final ClientOrderIndex byClientId;
    private final AccountOrderLists byAccount;
    private final AccountPositions positions;
    private final OpenQuantities quantities;
    private final SnapshotBarrier barrier;

    OpenOrders(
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
        byId = new OrderIndex(orders, hashing);
        this.byAccount = byAccount;
        byClientId = new ClientOrderIndex(orders);
        this.positions = positions;
        this.quantities = quantities;
    }

    public int size() {
        return byId.size();
    }

    /** The account's open order; null if the id is unknown or another account's. */
    public int get(final int account, final long orderId) {
        final int order = get(orderId);
        return order == NO_ORDER || orders.account(order) != account ? NO_ORDER : order;
    }

    /** An open order of any account; null if the id is unknown. */
    public int get(final long orderId) {
        return barrier.preserveOrder(byId.find(orderId));
    }

    /** The account's open order with a client order id that has been hashed; NO_ORDER if there is none. */
    public int get(final int account, final ClientOrderId clientOrderId) {
        return clientOrderId.isEmpty() ? NO_ORDER : barrier.preserveOrder(byClientId.find(account, clientOrderId));
    }

    /** Returns the order that most likely has this id, or null; see {@code Lookahead}. */
    public int likely(final long orderId) {
        return byId.likely(orderId);
    }

    /** The index by client order id, exposed for {@code Lookahead}. */
    public HashIndex byClientIdIndex() {
        return byClientId.index();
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
        index(account, order);
        byAccount.add(account, order);
        quantities.recount(order);
    }

    /** Adds an order from a snapshot. The caller must call {@link AccountOrderLists#sort} after loading all orders. */
    public void restore(final int order) {
        final int account = orders.account(order);
        index(account, order);
        byAccount.append(account, order);
        quantities.recount(order);
    }

    public void remove(final int order) {
        final int account = orders.account(order);
        orders.markClosed(order);
        accounts.countOpenOrders(account, -1);
        byId.remove(order);
        byClientId.remove(order);
        byAccount.remove(account, order);
        if (orders.has(order, OrderFlag.MASS_QUOTE)) {
            positions.removeQuote(order);
        }
        quantities.recount(order);
    }

    private void index(final int account, final int order) {
        byId.add(order);
        byClientId.add(order);
        orders.markOpen(order);
        accounts.countOpenOrders(account, 1);
        if (orders.has(order, OrderFlag.MASS_QUOTE)) {
            positions.of(order).obtainQuotes().add(order, orders);
        }
    }
}
