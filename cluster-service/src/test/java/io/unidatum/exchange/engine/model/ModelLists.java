package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Models how the fills and closures of a list's entry and exits affect each other. */
final class ModelLists {
    private final Deque<ModelOrder> queued = new ArrayDeque<>();
    private final ModelExchange exchange;
    private final ModelState state;

    ModelLists(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    boolean isTied(final ModelOrder order) {
        return order.partner != null || order.entry != null || exitOf(order) != null;
    }

    ModelOrder exitOf(final ModelOrder entry) {
        return state.orders.stream().filter(o -> o.entry == entry).findFirst().orElse(null);
    }

    void onFill(final ModelOrder order, final long quantity) {
        onExit(order);
        final ModelOrder exit = exitOf(order);
        if (exit == null) {
            return;
        }
        final boolean pays = order.isBuy() && !exit.isBuy();
        if (exit.listType == ListType.BRACKET) {
            exit.promised += pays ? quantity : 0;
            exit.due += quantity;
            queued.add(exit);
            return;
        }
        exit.promised += pays ? Math.min(quantity, exit.quantity - exit.promised) : 0;
        if (order.leaves == 0) {
            exit.due = exit.promised;
            queued.add(exit);
        }
    }

    void onClosed(final ModelOrder order) {
        onExit(order);
        final ModelOrder exit = exitOf(order);
        if (exit != null) {
            exit.entry = null;
            queued.add(exit);
        }
    }

    void onExit(final ModelOrder order) {
        if (order.entry != null) {
            queued.add(order.entry);
        }
        order.entry = null;
        order.promised = 0;
        order.due = 0;
    }

    /**
     * Unlinks a stop from its take-profit order. The stop takes over the link to the entry order and the quantity that
     * has yet to be activated.
     */
    void detach(final ModelOrder takeProfit) {
        final ModelOrder stop = takeProfit.partner;
        stop.partner = null;
        stop.entry = takeProfit.entry;
        stop.promised = takeProfit.promised;
        stop.due = takeProfit.due;
        takeProfit.partner = null;
        takeProfit.entry = null;
        queued.add(stop);
    }

    void catchUp() {
        while (!queued.isEmpty()) {
            final ModelOrder order = queued.poll();
            if (!state.orders.contains(order)) {
                continue;
            }
            if (order.id == order.listId || order.due == 0 && order.entry == null && order.isPending()) {
                exchange.outcome.resume(order);
                exchange.matching.cancel(order, CancelReason.OTO);
            } else if (order.due != 0 && (order.isPending() || hasRoomFor(order))) {
                wake(order);
            } else if (order.due != 0 || order.entry == null && order.promised != 0) {
                onExit(order);
                announce(order, OrderEventWriter.Before.of(order), true);
            }
        }
    }

    private boolean hasRoomFor(final ModelOrder exit) {
        return exchange.sideCapacity.fits(exit, Exact.of(exit.due).shiftLeft(1));
    }

    private void wake(final ModelOrder exit) {
        final Map<ModelOrder, OrderEventWriter.Before> legs = new LinkedHashMap<>();
        for (final ModelOrder leg : exit.partner == null ? List.of(exit) : List.of(exit, exit.partner)) {
            legs.put(leg, OrderEventWriter.Before.of(leg));
            leg.quantity = exit.due + (leg.isPending() ? 0 : leg.quantity);
            leg.leaves = exit.due + (leg.isPending() ? 0 : leg.leaves);
            if (leg.isPending() && leg.isWaitingType()) {
                leg.place = OrderPlace.WAITING;
            } else if (leg.isPending()) {
                exchange.triggers.enqueue(leg);
            }
        }
        exit.promised = exit.entry == null ? 0 : exit.promised - exit.due;
        exit.due = 0;
        legs.forEach((leg, before) -> {
            announce(leg, before, false);
            if (leg.rests()) {
                exchange.matching.rest(leg);
            } else if (leg.place == OrderPlace.WAITING) {
                exchange.triggers.await(leg);
            }
            exchange.triggers.resume(leg.instrument);
        });
    }

    private void announce(final ModelOrder order, final OrderEventWriter.Before before, final boolean keepsPlace) {
        if (order.rests()) {
            exchange.orderEvents.amended(order, before, keepsPlace);
        } else {
            exchange.orderEvents.amendedWaiting(order, before, false);
        }
    }
}
