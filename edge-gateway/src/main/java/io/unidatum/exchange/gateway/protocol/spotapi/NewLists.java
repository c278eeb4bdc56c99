package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.orders.OrderListRequest;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.List;

/** Reads the order list of one request. */
final class NewLists {
    private final Parameters parameters;
    private final InstrumentInfo instrument;
    private final SelfTradePrevention prevention;
    private final String listName;

    /** Whether the list's stop order is persistent. This is an extension to the spot API. */
    private final boolean isPersistent;

    /** The default client id of the first order, by which retries are recognised. */
    private final String firstName;

    NewLists(final Request request, final InstrumentDirectory instruments) {
        parameters = request.parameters();
        final String given = parameters.text("listClientOrderId");
        final List<String> legNames = parameters.peekAll("ClientOrderId");
        firstName = given == null && !legNames.isEmpty()
                ? SpotOrderReader.nameFrom(legNames)
                : SpotOrderReader.name(given, request.caller());
        listName = given == null ? "" : given;
        instrument = parameters.market(instruments);
        isPersistent = parameters.flag("persistent", false);
        prevention = SpotEnums.prevention(parameters.word("selfTradePreventionMode"));
    }

    /** Parses an OCO pair from the {@code above} and {@code below} parameters. */
    OrderListRequest oco() {
        return new OrderListRequest(
                ListType.OCO, listName, pair("above", "below", shared("side", "quantity"), firstName));
    }

    /** Parses an OCO pair in the legacy format, with limit and stop parameters. */
    OrderListRequest oldOco() {
        final SpotOrderReader.Shared shared = shared("side", "quantity");
        parameters.skipLabels("limitStrategy");
        parameters.skipLabels("stopStrategy");
        final String timeInForce = parameters.word("stopLimitTimeInForce");
        final long stopLimitPrice = parameters.amount("stopLimitPrice");
        final OrderSpec limit = shared.order()
                .type(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .postOnly(true)
                .price(parameters.requiredAmount("price"))
                .clientOrderId(name("limitClientOrderId", firstName))
                .build();
        final OrderSpec stop = shared.order()
                .type(stopLimitPrice == 0 ? OrderType.STOP : OrderType.STOP_LIMIT)
                .timeInForce(timeInForce == null ? TimeInForce.GTC : SpotEnums.timeInForce(timeInForce))
                .price(stopLimitPrice)
                .stopPrice(parameters.requiredAmount("stopPrice"))
                .clientOrderId(name("stopClientOrderId", ""))
                .persistent(isPersistent)
                .build()
                .rejectingIfTriggered(true);
        return new OrderListRequest(ListType.OCO, listName, List.of(limit, stop));
    }

    OrderListRequest oto() {
        return new OrderListRequest(
                ListType.OTO,
                listName,
                List.of(
                        working(),
                        asStop(SpotOrderReader.read(
                                parameters, "pending", shared("pendingSide", "pendingQuantity"), ""))));
    }

    OrderListRequest otoco() {
        final OrderSpec working = working();
        final List<OrderSpec> pending =
                pair("pendingAbove", "pendingBelow", shared("pendingSide", "pendingQuantity"), "");
        return new OrderListRequest(ListType.OTO, listName, List.of(working, pending.get(0), pending.get(1)));
    }

    private OrderSpec working() {
        final OrderSpec order =
                SpotOrderReader.read(parameters, "working", shared("workingSide", "workingQuantity"), firstName);
        if (order.type() != OrderType.LIMIT) {
            throw ApiError.badRequest("INVALID_TYPE", "workingType must be LIMIT or LIMIT_MAKER");
        }
        return order;
    }

    /**
     * Parses a pair. For a sell, the take-profit is above the market and the stop-loss below; for a buy, the reverse.
     */
    private List<OrderSpec> pair(
            final String above, final String below, final SpotOrderReader.Shared shared, final String unnamed) {
        final String profit = shared.side() == Side.SELL ? above : below;
        final String loss = shared.side() == Side.SELL ? below : above;
        final OrderSpec first = SpotOrderReader.read(parameters, profit, shared, unnamed);
        if (!first.postOnly() && !OrderTypes.takesProfit(first.type())) {
            throw ApiError.unsupported(profit + "Type must be LIMIT_MAKER, TAKE_PROFIT or TAKE_PROFIT_LIMIT");
        }
        final OrderSpec stop = SpotOrderReader.read(parameters, loss, shared, "");
        if (!OrderTypes.stopsLoss(stop.type())) {
            throw ApiError.unsupported(loss + "Type must be STOP_LOSS or STOP_LOSS_LIMIT");
        }
        return List.of(first, asStop(stop));
    }

    private OrderSpec asStop(final OrderSpec order) {
        return order.toBuilder().persistent(isPersistent).build();
    }

    private SpotOrderReader.Shared shared(final String side, final String quantity) {
        return new SpotOrderReader.Shared(
                instrument,
                SpotEnums.side(parameters.requiredWord(side)),
                parameters.requiredAmount(quantity),
                prevention);
    }

    private String name(final String parameter, final String unnamed) {
        final String given = parameters.text(parameter);
        return given == null ? unnamed : OrderParser.checkClientOrderId(given);
    }
}
