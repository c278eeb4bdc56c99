package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.LastRptRequested;
import quickfix.field.MassStatusReqID;
import quickfix.field.MassStatusReqType;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrderID;
import quickfix.field.Symbol;
import quickfix.field.TotNumReports;

/** Handles order status requests. */
record OrderStatusRequests(Core core) {
    private static final int MAX_ORDERS = 10_000;
    private static final ApiError UNKNOWN =
            new ApiError(404, "UNKNOWN_ORDER", "your account has never had an order with this id");
    private static final ApiError NONE_OPEN = new ApiError(404, "UNKNOWN_ORDER", "there is no such open order");

    /** Reports one order, identified by its id or by its current or original ClOrdID. */
    void status(final OrderSession session, final int number, final Message message) throws FieldNotFound {
        final String id = message.getOptionalString(OrderID.FIELD).orElse("");
        final String name = id.isEmpty() ? message.getString(ClOrdID.FIELD) : "";
        session.submit(
                number,
                () -> {
                    final OrderRef order =
                            id.matches("[1-9][0-9]{0,17}") ? OrderRef.of(Long.parseLong(id)) : session.named(name);
                    return core.finder()
                            .latest(session.client().caller().account(), order.orderId(), order.clientOrderId());
                },
                (known, error) -> {
                    final Message report = known == null
                            ? Responses.orderRejected(message, error == null ? UNKNOWN : error)
                            : session.statusOf(known);
                    message.getOptionalString(OrdStatusReqID.FIELD)
                            .ifPresent(request -> report.setString(OrdStatusReqID.FIELD, request));
                    session.respond(number, report);
                });
    }

    /** Reports all open orders, optionally for one symbol. */
    void manyStatus(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final String request = message.getString(MassStatusReqID.FIELD);
        final String type = message.getString(MassStatusReqType.FIELD);
        final boolean isAll = type.equals(String.valueOf(MassStatusReqType.STATUS_FOR_ALL_ORDERS));
        if (!isAll && !type.equals(String.valueOf(MassStatusReqType.STATUS_FOR_ORDERS_FOR_A_SECURITY))) {
            throw new IncorrectTagValue(MassStatusReqType.FIELD, type, "must be 1, for a symbol, or 7, for all");
        }
        final String symbol = isAll ? null : message.getString(Symbol.FIELD);
        session.submit(number, () -> openOrders(session, symbol), (orders, error) -> {
            if (error != null) {
                session.respond(number, Responses.orderRejected(message, error));
                return;
            }
            for (int i = 0; i < orders.size(); i++) {
                session.respond(number, counted(session.statusOf(orders.get(i)), request, orders.size(), i + 1));
            }
            if (orders.isEmpty()) {
                session.respond(number, counted(Responses.orderRejected(message, NONE_OPEN), request, 0, 0));
            }
        });
    }

    private static Message counted(final Message report, final String request, final int total, final int place) {
        report.setString(MassStatusReqID.FIELD, request);
        report.setInt(TotNumReports.FIELD, total);
        report.setBoolean(LastRptRequested.FIELD, place == total);
        return report;
    }

    private CompletableFuture<List<OrderRecord>> openOrders(final OrderSession session, final String symbol) {
        final OrderFilter filter = OrderFilter.open(
                session.client().caller().account(), core.instruments().idOrAll(symbol), MAX_ORDERS);
        return core.readModel().journalEnd().thenCompose(end -> core.readModel().allOpen(filter, end, core.readWait()));
    }
}
