package io.unidatum.exchange.drills.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.ArrayList;
import java.util.List;

/** Parses the REST responses specified in docs/developers/rest-api.md. */
public final class RestResponses {
    private RestResponses() {}

    /** Parses the body of a 200 or 201 response. */
    public static RecordedResponse parse(final Kind kind, final JsonNode body) {
        final long sequence = body.path("sequence").asLong();
        return switch (kind) {
            case NEW, CANCEL, AMEND -> RecordedResponse.written(0, sequence, order(body), trades(body));
            case READ_ORDER -> RecordedResponse.orders(sequence, List.of(order(body)));
            case READ_OPEN_ORDERS -> {
                final List<SeenOrder> orders = new ArrayList<>();
                body.path("orders").forEach(order -> orders.add(order(order)));
                yield new RecordedResponse(sequence, 0, orders, List.of(), List.of(), body.has("next_before"));
            }
            case READ_BALANCE -> {
                final List<SeenBalance> balances = new ArrayList<>();
                body.path("balances")
                        .forEach(balance -> balances.add(new SeenBalance(
                                balance.path("asset").asText(),
                                amount(balance, "available"),
                                amount(balance, "held"))));
                yield RecordedResponse.balances(sequence, balances);
            }
        };
    }

    private static SeenOrder order(final JsonNode json) {
        return new SeenOrder(
                Long.parseUnsignedLong(json.path("order_id").asText()),
                json.path("status").asText(),
                amount(json, "filled_quantity"),
                amount(json, "remaining_quantity"));
    }

    /** Returns all fills of the order so far. For a new order, these were all caused by this command. */
    private static List<SeenTrade> trades(final JsonNode json) {
        final List<SeenTrade> trades = new ArrayList<>();
        json.path("fills")
                .forEach(fill -> trades.add(new SeenTrade(
                        Long.parseUnsignedLong(fill.path("trade_id").asText()),
                        amount(fill, "price"),
                        amount(fill, "quantity"))));
        return trades;
    }

    private static long amount(final JsonNode json, final String field) {
        return Decimal8.parse(json.path(field).asText());
    }
}
