package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Models ReplaceOrder. It cancels an order and places a new one, but only if the new order would be valid once the old
 * one is gone.
 */
final class ModelReplacements {
    private final ModelExchange exchange;
    private final ModelState state;

    ModelReplacements(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    static boolean hasOneOrder(final ModelCommand command) {
        return ModelNewLists.hasWholeGroup(command)
                && command.read(new ReplaceOrderDecoder()).orders().count() == 1;
    }

    void onReplace(final ModelCommand command) {
        final ReplaceOrderDecoder d = command.read(new ReplaceOrderDecoder());
        final ModelAccount account = exchange.rules.customer(command.account);
        exchange.retention.checkNotSuspended();
        d.orders();
        final NewOrderDecoder fields = new NewOrderDecoder()
                .wrap(command.buffer, d.limit() - CommandHeaderDecoder.ENCODED_LENGTH, NewOrderDecoder.BLOCK_LENGTH, 1);
        final ModelOrder trial = exchange.newOrders.read(command, fields, account, true);
        final ModelOrder old = state.findOpen(account, d.orderId(), d.clientOrderId());
        Rejected.when(old == null || old.instrument != trial.instrument, RejectReason.UNKNOWN_ORDER);
        Rejected.when(
                d.requiredStatus() != OrderStatus.NULL_VAL && d.requiredStatus() != old.openStatus(),
                RejectReason.CANCEL_RESTRICTED);
        exchange.capacity.isReplacing = true;
        try {
            replace(old, trial, () -> exchange.newOrders.read(command, fields, account, true));
        } finally {
            exchange.capacity.isReplacing = false;
        }
    }

    private void replace(final ModelOrder old, final ModelOrder trial, final Supplier<ModelOrder> replacement) {
        final Map<Long, BigInteger> expected = checkWithout(old, trial);

        exchange.matching.cancel(old, CancelReason.USER);
        exchange.lists.catchUp();
        if (!holds().equals(expected)) {
            throw new IllegalStateException("the cancel has left " + holds() + ", not " + expected);
        }
        exchange.newOrders.place(replacement.get());
    }

    /**
     * Validates the new order while the old order and its dependent orders are temporarily removed. Returns the holds
     * in that temporary state.
     */
    private Map<Long, BigInteger> checkWithout(final ModelOrder old, final ModelOrder trial) {
        final List<ModelOrder> all = List.copyOf(state.orders);
        final long[] promised = all.stream().mapToLong(o -> o.promised).toArray();
        final ModelOrder partner = old.partner;
        try {
            if (partner != null && partner.persistent) {
                state.orders.remove(old);
                partner.partner = null;
                partner.promised = old.promised;
            } else {
                setAside(old);
            }
            exchange.newOrders.checkWithFunds(trial);
            return holds();
        } finally {
            if (partner != null) {
                partner.partner = old;
            }
            state.orders.clear();
            state.orders.addAll(all);
            for (int i = 0; i < promised.length; i++) {
                all.get(i).promised = promised[i];
            }
        }
    }

    private void setAside(final ModelOrder order) {
        if (!state.orders.remove(order)) {
            return;
        }
        setAside(order.partner);
        setAside(order.entry);
        for (final ModelOrder exit : state.orders(o -> o.entry == order).toList()) {
            exit.promised = 0;
            if (exit.isPending()) {
                setAside(exit);
            }
        }
    }

    private Map<Long, BigInteger> holds() {
        return state.orders.stream().collect(Collectors.toMap(o -> o.id, ModelOrder::hold));
    }
}
