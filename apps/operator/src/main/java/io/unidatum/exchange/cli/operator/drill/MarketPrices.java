package io.unidatum.exchange.cli.operator.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/**
 * A market's state, from its order book and its trades. The ticker would be one request, but an exchange without a
 * market data publisher has none.
 *
 * @param prices those of the best bid, the best ask and the last trade that exist.
 */
record MarketPrices(String status, boolean isStale, boolean hasBids, List<BigDecimal> prices) {
    static MarketPrices read(final PublicApi api, final String symbol) throws IOException {
        final String market = "/market/" + ProbeMarket.inPath(symbol);
        return of(api.get(market + "/orderbook?depth=1"), api.get(market + "/trades?limit=1"));
    }

    static MarketPrices of(final JsonNode book, final JsonNode trades) {
        final List<BigDecimal> prices = Stream.of(
                        book.at("/bids/0/0"), book.at("/asks/0/0"), trades.at("/trades/0/price"))
                .filter(JsonNode::isTextual)
                .map(price -> new BigDecimal(price.asText()))
                .toList();
        final boolean hasBids = !book.path("bids").isEmpty();
        return new MarketPrices(book.path("status").asText(), book.path("stale").asBoolean(), hasBids, prices);
    }
}
