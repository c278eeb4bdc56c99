package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.HashIndex;
import io.unidatum.exchange.engine.base.KeyedHash;

/** Open orders by account and client order id. */
final class ClientOrderIndex {
    private final HashIndex index = new HashIndex();
    private final OrderPool orders;
    private final KeyedHash hashing;

    ClientOrderIndex(final OrderPool orders, final KeyedHash hashing) {
        this.orders = orders;
        this.hashing = hashing;
    }

    HashIndex index() {
        return index;
    }

    EngineOrder find(final Account account, final ClientOrderId id) {
        final int hash = id.hash(hashing, account.id);
        int place = index.first(hash);
        while (place != HashIndex.NONE) {
            final EngineOrder order = orders.get(index.number(place));
            if (order.account == account && id.names(order)) {
                return order;
            }
            place = index.next(place, hash);
        }
        return null;
    }

    void add(final EngineOrder order) {

        if (order.clientHash != ClientOrderId.NO_HASH) {
            index.add(order.clientHash, order.number);
        }
    }

    void remove(final EngineOrder order) {
        if (order.clientHash != ClientOrderId.NO_HASH) {
            index.remove(order.clientHash, order.number);
        }
    }
}
