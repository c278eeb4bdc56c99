package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.PlacementRequest;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;

/** Places single orders. The journal reports accepted orders; only rejects and repetitions are answered here. */
final class SingleOrders {
    private static final ApiError NAME_USED = new ApiError(
            409,
            RejectReason.DUPLICATE_CLIENT_ORDER_ID.name(),
            "another order was sent with this ClOrdID a moment ago: choose another");

    private final OrderReader reader;
    private final IdempotentOrders once;

    SingleOrders(final Core core, final IdempotentOrders once) {
        this.reader = new OrderReader(core.instruments());
        this.once = once;
    }

    void place(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final RequestTime time = session.times().ofOrder(message);
        final PlacementRequest placement;
        try {
            placement = once.placement(reader.read(message));
            session.claimIds(message, placement);
        } catch (final ApiException ex) {
            session.respond(number, Responses.orderRejected(message, ex.error()));
            return;
        }
        final NewOrder order = new NewOrder(once, session, number, message, time, placement);
        new PendingPlacement(session, message, time, placement, order).start(number);
    }

    private record NewOrder(
            IdempotentOrders once,
            OrderSession session,
            int number,
            Message message,
            RequestTime time,
            PlacementRequest placement)
            implements PendingPlacement.Handler {
        @Override
        public CompletableFuture<IdempotentOrders.Outcome> send() {
            return once.place(
                    session.origin("order", placement.orders().get(0).clientOrderId())
                            .at(time),
                    placement);
        }

        @Override
        public boolean mayBeDelayed() {
            return placement.isSaleByAmount();
        }

        @Override
        public void onAccepted(final IdempotentOrders.Outcome outcome) {
            if (outcome.isRepeated() && Repetition.of(message) != Repetition.POSSIBLE_DUPLICATE) {
                session.withOrders(outcome, this::reportStatus);
            } else {
                session.client().settle(number);
            }
        }

        @Override
        public void onResolved(final List<OrderRecord> orders) {
            if (Repetition.of(message) == Repetition.POSSIBLE_RESEND) {
                reportStatus(orders);
            } else {
                session.client().settle(number);
            }
        }

        @Override
        public void onRejected(final ApiError error) {
            final boolean isNameUsed = error.code().equals(RejectReason.REQUEST_ID_REUSED.name());
            session.respond(number, Responses.orderRejected(message, isNameUsed ? NAME_USED : error));
        }

        private void reportStatus(final List<OrderRecord> orders) {
            session.respond(number, session.statusOf(orders.get(0)));
        }
    }
}
