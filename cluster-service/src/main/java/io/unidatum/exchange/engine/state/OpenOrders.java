package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.HashIndex;
import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.engine.base.OrderFlag;
import java.util.function.Consumer;

/** All open orders, by id, by client order id and in the lists of their accounts. */
public final class OpenOrders {
    private final OrderPool orders;
    private final OrderIndex byId;
    private final ClientOrderIndex byClientId;
    private final AccountOrderLists byAccount;
    private final AccountPositions positions;
    private final OpenQuantities quantities;
    private final SnapshotBarrier barrier;

    OpenOrders(
            final OrderPool orders,
            final KeyedHash hashing,
            final AccountOrderLists byAccount,
            final AccountPositions positions,
            final OpenQuantities quantities,
            final SnapshotBarrier barrier) {
        this.barrier = barrier;
        this.orders = orders;
        byId = new OrderIndex(hashing);
        this.byAccount = byAccount;
        byClientId = new ClientOrderIndex(orders, hashing);
        this.positions = positions;
        this.quantities = quantities;
    }

    public int size() {
        return byId.size();
    }

    /** The account's open order; null if the id is unknown or another account's. */
    public EngineOrder get(final Account account, final long orderId) {
        final EngineOrder order = get(orderId);
        return order == null || order.account != account ? null : order;
    }

    /** An open order of any account; null if the id is unknown. */
    public EngineOrder get(final long orderId) {
        return barrier.preserve(byId.find(orderId));
    }

    public EngineOrder get(final Account account, final ClientOrderId clientOrderId) {
        return clientOrderId.isEmpty() ? null : barrier.preserve(byClientId.find(account, clientOrderId));
    }

    /** Returns the order that most likely has this id, or null; see {@code Lookahead}. */
    public EngineOrder likely(final long orderId) {
        return byId.likely(orderId);
    }

    /** The index by client order id, exposed for {@code Lookahead}. */
    public HashIndex byClientIdIndex() {
        return byClientId.index();
    }

    /** Prefetches the index entries and list links needed to remove an order; see {@code Lookahead}. */
    public long touch(final EngineOrder order) {
        return byClientId.index().touch(order.clientHash) + byAccount.touch(order);
    }

    /** Visits all open orders in an unspecified order. */
    public void forEach(final Consumer<EngineOrder> consumer) {
        for (int number = 0; number < orders.count(); number++) {
            if (orders.get(number).registered) {
                consumer.accept(orders.get(number));
            }
        }
    }

    public void add(final EngineOrder order) {
        index(order);
        byAccount.add(order);
        quantities.recount(order);
    }

    /** Adds an order from a snapshot. The caller must call {@link AccountOrderLists#sort} after loading all orders. */
    public void restore(final EngineOrder order) {
        index(order);
        byAccount.append(order);
        quantities.recount(order);
    }

    public void remove(final EngineOrder order) {
        order.registered = false;
        order.account.openOrders--;
        order.account.master.firmOrders--;
        if (order.has(OrderFlag.MASS_QUOTE)) {
            positions.of(order).quotes.remove(order);
        }
        byId.remove(order);
        byClientId.remove(order);
        byAccount.remove(order);
        quantities.recount(order);
    }

    private void index(final EngineOrder order) {
        order.registered = true;
        order.account.openOrders++;
        order.account.master.firmOrders++;
        byId.add(order);
        if (order.has(OrderFlag.MASS_QUOTE)) {
            positions.quotes(order).add(order);
        }
        byClientId.add(order);
    }
}
