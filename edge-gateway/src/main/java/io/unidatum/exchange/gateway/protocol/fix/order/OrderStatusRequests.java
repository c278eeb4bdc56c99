package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.fix.message.BusinessRejects;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.BusinessRejectReason;
import quickfix.field.ClOrdID;
import quickfix.field.MassStatusReqID;
import quickfix.field.MassStatusReqType;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrderID;
import quickfix.field.Symbol;

/** Handles order status requests. */
record OrderStatusRequests(Core core) {
    private static final int MAX_ORDERS = 10_000;
    private static final ApiError UNKNOWN =
            new ApiError(404, "UNKNOWN_ORDER", "your account has never had an order with this id");
    private static final ApiError IN_DOUBT =
            new ApiError(504, "IN_DOUBT", "it is not known yet whether the order was placed: ask again");
    private static final ApiError NONE_OPEN = new ApiError(404, "UNKNOWN_ORDER", "there is no such open order");

    /** Reports one order, identified by its id or by any of its ClOrdIDs. */
    void status(final OrderSession session, final int number, final Message message) throws FieldNotFound {
        final String id = message.getOptionalString(OrderID.FIELD).orElse("");
        final String name = id.isEmpty() ? message.getString(ClOrdID.FIELD) : "";
        final Target target = id.matches("[1-9][0-9]{0,17}")
                ? Target.of(OrderRef.of(Long.parseLong(id)))
                : session.ids().named(name);
        final CompletableFuture<?> earlier = session.earlierOutcomes();
        session.submit(
                number,
                () -> earlier.thenCompose(done -> target.resolved()).thenCompose(session.lookups()::latest),
                (known, error) -> {
                    final boolean mayExist = error != null
                            || session.inDoubt().contains(target.now().clientOrderId());
                    if (known == null && mayExist) {
                        session.respond(number, unanswered(number, message, error == null ? IN_DOUBT : error));
                        return;
                    }
                    final Message report =
                            known == null ? Responses.orderRejected(message, UNKNOWN) : session.statusOf(known);
                    if (known != null && !name.isEmpty() && !name.equals(known.clientOrderId())) {
                        report.setString(ClOrdID.FIELD, name);
                    }
                    Responses.copy(message, report, OrdStatusReqID.FIELD);
                    session.respond(number, report);
                });
    }

    /** An execution report would need an OrdStatus, and "rejected" invites the client to place the order again. */
    private static Message unanswered(final int number, final Message request, final ApiError error) {
        return BusinessRejects.of(number, request, BusinessRejectReason.APPLICATION_NOT_AVAILABLE, error.message());
    }

    /** Reports all open orders, optionally for one symbol or side. */
    void manyStatus(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final String request = message.getString(MassStatusReqID.FIELD);
        final String type = message.getString(MassStatusReqType.FIELD);
        final boolean isAll = type.equals(String.valueOf(MassStatusReqType.STATUS_FOR_ALL_ORDERS));
        if (!isAll && !type.equals(String.valueOf(MassStatusReqType.STATUS_FOR_ORDERS_FOR_A_SECURITY))) {
            throw new IncorrectTagValue(MassStatusReqType.FIELD, type, "must be 1, for a symbol, or 7, for all");
        }
        final String symbol = isAll ? null : message.getString(Symbol.FIELD);
        final Side side = message.isSetField(quickfix.field.Side.FIELD) ? OrderReader.side(message) : null;
        final MassStatus status = new MassStatus(session, core.answers(), number, request);
        final CompletableFuture<?> outcomes = session.earlierOutcomes();
        final CompletableFuture<?> earlier = session.massStatus().add(status).thenCompose(turn -> outcomes);
        session.submit(number, () -> earlier.thenCompose(done -> openOrders(session, symbol, side)), (open, error) -> {
            if (error != null) {
                status.respond(Responses.orderRejected(message, error));
            } else if (open.isEmpty()) {
                status.respond(status.counted(Responses.orderRejected(message, NONE_OPEN), 0, 0));
            } else {
                status.send(open);
            }
        });
    }

    private CompletableFuture<List<OrderRecord>> openOrders(
            final OrderSession session, final String symbol, final Side side) {
        final OrderFilter filter = OrderFilter.open(
                session.client().caller().account(), core.instruments().idOrAll(symbol), MAX_ORDERS);
        return core.readModel()
                .journalEnd()
                .thenCompose(end -> core.readModel().allOpen(filter, end, core.readWait()))
                .thenApply(open -> open.stream()
                        .filter(order -> side == null || order.side() == side)
                        .toList());
    }
}
