package io.unidatum.exchange.gateway.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.orders.OcoRequest;
import io.unidatum.exchange.gateway.orders.OrderParser;
import io.unidatum.exchange.gateway.view.Instrument;
import io.unidatum.exchange.gateway.view.InstrumentDirectory;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;

/** Reads pairs of orders, in either of the two ways that clients write them. Stateless. */
final class OrderPairs {
    private OrderPairs() {}

    static OcoRequest readOld(final Request request, final InstrumentDirectory instruments) {
        final Parameters parameters = request.parameters();
        final Common common = common(request, instruments, "limitClientOrderId");
        parameters.skipLabels("limitStrategy");
        parameters.skipLabels("stopStrategy");
        requireGtc(parameters.word("stopLimitTimeInForce"));
        return pair(
                common,
                parameters.requiredAmount("price"),
                parameters.requiredAmount("stopPrice"),
                parameters.amount("stopLimitPrice"),
                parameters.text("stopClientOrderId"));
    }

    static OcoRequest read(final Request request, final InstrumentDirectory instruments) {
        final Parameters parameters = request.parameters();
        final boolean isSell = "SELL".equalsIgnoreCase(parameters.peek("side"));
        // Who sells takes a profit above the market and stops a loss below it.
        final String limit = isSell ? "above" : "below";
        final String stop = isSell ? "below" : "above";
        final Common common = common(request, instruments, limit + "ClientOrderId");
        parameters.skipLabels("aboveStrategy");
        parameters.skipLabels("belowStrategy");
        if (!"LIMIT_MAKER".equals(parameters.word(limit + "Type"))) {
            throw ApiError.unsupported(limit + "Type must be LIMIT_MAKER: a pair is a limit order and a stop");
        }
        final String stopType = parameters.word(stop + "Type");
        if (!"STOP_LOSS".equals(stopType) && !"STOP_LOSS_LIMIT".equals(stopType)) {
            throw ApiError.unsupported(stop + "Type must be STOP_LOSS or STOP_LOSS_LIMIT");
        }
        requireGtc(parameters.word(stop + "TimeInForce"));
        return pair(
                common,
                parameters.requiredAmount(limit + "Price"),
                parameters.requiredAmount(stop + "StopPrice"),
                stopType.endsWith("LIMIT") ? parameters.requiredAmount(stop + "Price") : 0,
                parameters.text(stop + "ClientOrderId"));
    }

    private record Common(
            Instrument instrument, Side side, long quantity, SelfTradePrevention prevention, String name) {}

    private static Common common(final Request request, final InstrumentDirectory instruments, final String limitName) {
        final Parameters parameters = request.parameters();
        final String listName = parameters.text("listClientOrderId");
        final String ownName = parameters.text(limitName);
        if (listName != null) {
            OrderParser.checkClientOrderId(listName);
        }
        return new Common(
                parameters.market(instruments),
                Words.side(parameters.requiredWord("side")),
                parameters.requiredAmount("quantity"),
                Words.prevention(parameters.word("selfTradePreventionMode")),
                NewOrders.name(ownName == null ? listName : ownName, request.caller()));
    }

    private static OcoRequest pair(
            final Common common,
            final long price,
            final long stopPrice,
            final long stopLimitPrice,
            final String stopName) {
        return new OcoRequest(
                common.instrument(),
                common.side(),
                TimeInForce.GTC,
                common.prevention(),
                true,
                false,
                common.quantity(),
                price,
                stopPrice,
                stopLimitPrice,
                0,
                common.name(),
                stopName == null ? "" : NewOrders.name(stopName, null));
    }

    private static void requireGtc(final String timeInForce) {
        if (timeInForce != null && !timeInForce.equals("GTC")) {
            throw ApiError.unsupported("both orders of a pair last until they are cancelled: GTC");
        }
    }
}
