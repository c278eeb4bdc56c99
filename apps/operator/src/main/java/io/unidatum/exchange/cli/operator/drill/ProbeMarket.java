package io.unidatum.exchange.cli.operator.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The terms of every probe: the smallest bid that the market accepts, at no more than half of the market's prices.
 *
 * @param quote the asset that the probes hold.
 */
record ProbeMarket(String symbol, String quote, BigDecimal price, BigDecimal quantity) {
    private static final BigDecimal HALF = new BigDecimal("0.5");

    /** Probing stops when the market has fallen to this multiple of the probes' price. */
    private static final BigDecimal TOO_NEAR = new BigDecimal("1.5");

    /** A gateway marks its books as stale for a moment after any pause. */
    private static final Duration STALE_LIMIT = Duration.ofSeconds(10);

    /**
     * Chooses the terms from the API's data.
     *
     * @param givenPrice the operator's price, or null.
     * @throws UserError if probes would not be safe in this market.
     */
    static ProbeMarket choose(final PublicApi api, final Waits waits, final String symbol, final BigDecimal givenPrice)
            throws IOException {
        final JsonNode market = api.get("/market/symbols")
                .path("symbols")
                .valueStream()
                .filter(each -> inPath(each.path("symbol").asText()).equalsIgnoreCase(inPath(symbol)))
                .findFirst()
                .orElseThrow(() -> new UserError("there is no market " + symbol));
        final String name = market.path("symbol").asText();
        final MarketPrices now = waits.read(STALE_LIMIT, () -> MarketPrices.read(api, name), read -> !read.isStale());
        return choose(market, now, givenPrice);
    }

    static ProbeMarket choose(final JsonNode market, final MarketPrices now, final BigDecimal givenPrice) {
        final String symbol = market.path("symbol").asText();
        if (!isSafeStatus(market.path("status").asText())) {
            throw new UserError(symbol + " is " + market.path("status").asText() + ": choose an open market");
        }
        if (now.isStale()) {
            throw new UserError("the order book of " + symbol + " is stale, so no price is known to be safe");
        }
        final BigDecimal tick = number(market, "tick_size");
        final Optional<BigDecimal> highest =
                now.prices().stream().min(BigDecimal::compareTo).map(lowest -> lowest.multiply(HALF));
        // Without other bids, the probes would be the best bid, which any seller would meet first.
        if (givenPrice == null && !now.hasBids()) {
            throw new UserError(
                    symbol + " has no bids. Choose another market, or give a --price at which nobody will sell");
        }
        final BigDecimal price =
                givenPrice != null ? givenPrice : multiple(highest.orElseThrow(), tick, RoundingMode.FLOOR);
        if (price.compareTo(tick) < 0 || price.remainder(tick).signum() != 0) {
            throw new UserError("a probe's price of " + text(price) + " is not a positive multiple of the tick of "
                    + symbol + ", " + text(tick));
        }
        if (highest.isPresent() && price.compareTo(highest.get()) > 0) {
            throw new UserError("--price must be at most " + text(highest.get()) + ", half of the market's price");
        }
        final BigDecimal lot = number(market, "lot_size");
        final BigDecimal least = number(market, "min_notional")
                .divide(price, Decimal8.DECIMALS, RoundingMode.CEILING)
                .max(number(market, "min_quantity"))
                .max(lot);
        return new ProbeMarket(
                symbol, market.path("quote").asText(), price, multiple(least, lot, RoundingMode.CEILING));
    }

    /** Returns the reason why probes have become unsafe, if there is one. */
    Optional<String> danger(final MarketPrices now) {
        if (!isSafeStatus(now.status()) && !now.isStale()) {
            return Optional.of(symbol + " is now " + now.status());
        }
        // The best bid may be a probe.
        return now.prices().stream()
                .filter(other -> other.compareTo(price) > 0 && other.compareTo(price.multiply(TOO_NEAR)) < 0)
                .findFirst()
                .map(other -> symbol + " has fallen to " + text(other) + ", near the probes' price");
    }

    ObjectNode order(final String clientOrderId, final long expiryMs) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("symbol", symbol)
                .put("side", "buy")
                .put("type", "limit")
                .put("price", text(price))
                .put("quantity", text(quantity))
                .put("post_only", true)
                .put("time_in_force", "GTD")
                .put("expire_time", Instant.ofEpochMilli(expiryMs).toString())
                .put("client_order_id", clientOrderId);
    }

    BigDecimal value() {
        return price.multiply(quantity);
    }

    String describe() {
        return "post-only bids for " + text(quantity) + " at " + text(price) + " in " + symbol;
    }

    static String inPath(final String symbol) {
        return symbol.replace('/', '-');
    }

    static String text(final BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    /** An auction is not safe, because even a post-only order takes part in it. */
    private static boolean isSafeStatus(final String status) {
        return status.equals("open") || status.equals("post_only");
    }

    private static BigDecimal number(final JsonNode object, final String name) {
        return new BigDecimal(object.path(name).asText());
    }

    private static BigDecimal multiple(final BigDecimal number, final BigDecimal step, final RoundingMode rounding) {
        return number.divide(step, 0, rounding).multiply(step);
    }
}
