package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.engine.state.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.HashIndex;

/** Open orders by account and client order id. */
final class ClientOrderIndex {
    private final HashIndex index = new HashIndex();
    private final OrderRecords orders;

    ClientOrderIndex(final OrderRecords orders) {
        this.orders = orders;
    }

    HashIndex index() {
        return index;
    }

    int find(final int account, final ClientOrderId id) {
        final int hash = id.hash();
        int place = index.first(hash);
        while (place != HashIndex.NONE) {
            final int order = index.number(place);
            if (orders.account(order) == account && orders.hasClientOrderId(order, id)) {
                return order;
            }
            place = index.next(place, hash);
        }
        return NO_ORDER;
    }

    void add(final int order) {

        if (orders.clientHash(order) != ClientOrderId.NO_HASH) {
            index.add(orders.clientHash(order), order);
        }
    }

    void remove(final int order) {
        if (orders.clientHash(order) != ClientOrderId.NO_HASH) {
            index.remove(orders.clientHash(order), order);
        }
    }
}
