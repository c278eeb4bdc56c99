package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.Locale;

/** Renders an account's quotes and the results of a mass quote. Stateless. */
public final class QuoteJson {
    private QuoteJson() {}

    /** Renders the open quotes in an instrument. */
    public static ObjectNode of(
            final long account, final InstrumentInfo instrument, final List<OrderRecord> open, final long sequence) {
        final ObjectNode json = Json.ofAccount(account).put("symbol", instrument.symbol());
        final ArrayNode bids = json.putArray("bids");
        final ArrayNode asks = json.putArray("asks");
        open.forEach(order -> (order.side() == Side.BUY ? bids : asks).add(order.toJson()));
        return json.put("sequence", sequence);
    }

    /** Renders the outcome of a mass quote. */
    public static ObjectNode response(
            final long account, final QuoteRequest quote, final AccountCommands.Quotes quotes) {
        final ObjectNode json = of(
                account, quote.instrument(), quotes.orders(), quotes.receipt().sequence());
        if (!quotes.complete()) {
            json.put("orders_pending", true);
        }
        if (quotes.results() != null) {
            putResults(json, quote.levels(), quotes.results());
        }
        return json;
    }

    private static void putResults(
            final ObjectNode json, final List<QuoteRequest.Level> levels, final LevelResults results) {
        final ArrayNode bids = json.putArray("bid_results");
        final ArrayNode asks = json.putArray("ask_results");
        for (int i = 0; i < levels.size(); i++) {
            final long orderId = results.orderId(i);
            (levels.get(i).side() == Side.BUY ? bids : asks)
                    .addObject()
                    .put("price", Amounts.text(levels.get(i).price()))
                    .put("result", results.result(i).name().toLowerCase(Locale.ROOT))
                    .put("order_id", orderId == 0 ? null : Long.toUnsignedString(orderId));
        }
        if (results.refusal() != RejectReason.NONE) {
            final ApiError error = RejectTable.of(results.refusal());
            json.putObject("refusal").put("code", error.code()).put("message", error.message());
        }
    }
}
