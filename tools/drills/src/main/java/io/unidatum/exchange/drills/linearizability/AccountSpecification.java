package io.unidatum.exchange.drills.linearizability;

import io.unidatum.exchange.drills.history.SeenOrder;
import java.util.List;

/**
 * The sequential specification of an account's orders, following docs/traders/orders.md. Balances are omitted,
 * because modelling holds and fees would duplicate the engine; {@code judge.Witness} checks them against the journal.
 */
final class AccountSpecification implements Specification<AccountState, AccountStep> {
    private final AccountState initial;

    AccountSpecification(final int orders) {
        initial = new AccountState(OrderVector.ofCapacity(orders), 0);
    }

    @Override
    public AccountState initial() {
        return initial;
    }

    @Override
    public boolean isReadOnly(final AccountStep step) {
        return step.isRead();
    }

    @Override
    public AccountState step(final AccountState state, final AccountStep step) {
        if (step instanceof AccountStep.Placed placed) {
            return place(state, placed);
        }
        if (step instanceof AccountStep.Cancelled cancelled) {
            final OrderFacts order = open(state, cancelled.order());
            return order != null && order.ended("cancelled").seen().equals(cancelled.seen())
                    ? state.with(cancelled.order(), order.ended("cancelled"))
                    : null;
        }
        if (step instanceof AccountStep.Amended amended) {
            return amend(state, amended);
        }
        if (step instanceof AccountStep.Filled filled) {
            final OrderFacts order = open(state, filled.order());
            return order != null && order.seen().remaining() - filled.quantity() == filled.leaves()
                    ? state.with(filled.order(), order.filled(filled.quantity()))
                    : null;
        }
        if (step instanceof AccountStep.Ended ended) {
            final OrderFacts order = open(state, ended.order());
            return order == null ? null : state.with(ended.order(), order.ended(ended.status()));
        }
        if (step instanceof AccountStep.Set set) {
            return state.with(set.order(), new OrderFacts(set.quantity(), set.seen()));
        }
        return holds(state, step) ? state : null;
    }

    private static AccountState place(final AccountState state, final AccountStep.Placed placed) {
        final SeenOrder seen = placed.seen();
        if (state.orders().get(placed.order()) != null || anyOpen(state, placed.sameName())) {
            return null;
        }
        return addsUp(seen, placed.quantity())
                ? state.with(placed.order(), new OrderFacts(placed.quantity(), seen))
                : null;
    }

    private static AccountState amend(final AccountState state, final AccountStep.Amended amended) {
        final OrderFacts order = open(state, amended.order());
        if (order == null) {
            return null;
        }
        final SeenOrder seen = amended.seen();
        final long quantity = amended.quantity() == 0 ? order.quantity() : amended.quantity();
        return addsUp(seen, quantity)
                        && seen.filled() >= order.seen().filled()
                        && quantity > order.seen().filled()
                ? state.with(amended.order(), new OrderFacts(quantity, seen))
                : null;
    }

    private static boolean addsUp(final SeenOrder seen, final long quantity) {
        return seen.isOpen() || seen.status().equals("filled")
                ? seen.filled() + seen.remaining() == quantity
                : seen.filled() < quantity;
    }

    private static boolean holds(final AccountState state, final AccountStep step) {
        if (step instanceof AccountStep.NotOpen refused) {
            return !anyOpen(state, refused.candidates());
        }
        if (step instanceof AccountStep.NameInUse refused) {
            return anyOpen(state, refused.candidates());
        }
        if (step instanceof AccountStep.BelowFilled refused) {
            final OrderFacts order = open(state, refused.order());
            return order != null && order.seen().filled() >= refused.quantity();
        }
        if (step instanceof AccountStep.SawOrder saw) {
            final OrderFacts order = state.orders().get(saw.order());
            return saw.seen() == null
                    ? order == null
                    : order != null && order.seen().equals(saw.seen());
        }
        return saw(state, (AccountStep.SawOpenOrders) step);
    }

    private static boolean saw(final AccountState state, final AccountStep.SawOpenOrders saw) {
        final List<SeenOrder> seen = saw.seen();
        if (!saw.isTruncated() && seen.size() != state.open()) {
            return false;
        }
        for (int i = 0; i < saw.orders().length; i++) {
            final OrderFacts order = state.orders().get(saw.orders()[i]);
            if (order == null || !order.seen().equals(seen.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static OrderFacts open(final AccountState state, final int index) {
        final OrderFacts order = state.orders().get(index);
        return order != null && order.isOpen() ? order : null;
    }

    private static boolean anyOpen(final AccountState state, final int[] candidates) {
        for (final int candidate : candidates) {
            if (open(state, candidate) != null) {
                return true;
            }
        }
        return false;
    }
}
