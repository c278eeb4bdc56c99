package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.orders.AmendRequest;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks in-flight cancel and replace requests by MsgSeqNum. Each execution from the journal is matched to the oldest
 * request that could have caused it. Confined to the connection's event loop.
 */
final class Changes {
    private final Map<Integer, Change> inFlight = new LinkedHashMap<>();

    /** A request to change an order, with its expected effect. The terms are null for a cancel. */
    record Change(int number, OrderRef order, Execution.Kind effect, String name, AmendRequest terms) {
        private boolean isCauseOf(final Execution execution) {
            return effect == execution.kind()
                    && order.isOf(execution.order())
                    && !isResizeByExchange(execution.order());
        }

        /**
         * Whether the amendment came from the exchange, which resizes exits and shrinking stops. Such an amendment
         * must not be treated as the response to a pending replace request.
         */
        private boolean isResizeByExchange(final OrderRecord amended) {
            final boolean mayBeResized = amended.list().id() != 0
                    || amended.isPersistentStop()
                    || amended.spec().shrinks();
            return terms != null && mayBeResized && !hasNewTerms(amended);
        }

        private boolean hasNewTerms(final OrderRecord amended) {
            return (terms.price() == 0 || terms.price() == amended.price())
                    && (terms.quantity() == 0 || terms.quantity() == amended.quantity())
                    && (terms.stopPrice() == 0
                            || terms.stopPrice() == amended.spec().stopPrice());
        }
    }

    void add(final Change change) {
        inFlight.put(change.number(), change);
    }

    /** Records the order that a request has turned out to mean, unless it has been answered. */
    void redirect(final int number, final OrderRef order) {
        inFlight.computeIfPresent(
                number, (key, change) -> new Change(number, order, change.effect(), change.name(), change.terms()));
    }

    boolean contains(final int number) {
        return inFlight.containsKey(number);
    }

    void remove(final int number) {
        inFlight.remove(number);
    }

    /** Whether an in-flight replace assigns this ClOrdID. */
    boolean isNaming(final String name) {
        return inFlight.values().stream()
                .anyMatch(change -> change.effect() == Execution.Kind.REPLACED
                        && change.name().equals(name));
    }

    /**
     * Removes and returns the request that caused an execution, or returns null if no request of this session caused
     * it.
     */
    Change take(final Execution execution) {
        // The first entry nearly always matches, because the cluster executes requests in order.
        for (final Iterator<Change> changes = inFlight.values().iterator(); changes.hasNext(); ) {
            final Change change = changes.next();
            if (change.isCauseOf(execution)) {
                changes.remove();
                return change;
            }
        }
        return null;
    }
}
