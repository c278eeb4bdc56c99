package io.unidatum.exchange.cli.operator.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.Plural;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The account that places the probes. It must serve no other purpose. Thread safe. */
final class ProbeAccount {
    /** How many probes the account must be able to hold: half as many again as are open, for fees and delays. */
    private static final long RESERVE = Probes.PER_SECOND * Probes.LIFETIME.toSeconds() * 3 / 2;

    private final PublicApi api;
    private final ProbeMarket market;
    private final long id;
    private final Map<String, String> totalsBefore;

    private ProbeAccount(final PublicApi api, final ProbeMarket market, final long id, final JsonNode balances) {
        this.api = api;
        this.market = market;
        this.id = id;
        totalsBefore = totals(balances);
    }

    /**
     * Checks the account of the API key, and changes nothing.
     *
     * @throws UserError if the account is in use, or cannot place the probes.
     */
    static ProbeAccount vet(final PublicApi api, final ProbeMarket market) throws IOException {
        final JsonNode info = api.get("/account/info");
        final String id = info.path("account").asText();
        final Optional<String> use = otherUse(api, info);
        if (use.isPresent()) {
            throw new UserError("the drill needs an account of its own, but account " + id + " " + use.get());
        }
        final JsonNode balances = api.get("/account/balance");
        final BigDecimal needed = market.value().multiply(BigDecimal.valueOf(RESERVE));
        if (new BigDecimal(totals(balances).getOrDefault(market.quote(), "0")).compareTo(needed) < 0) {
            throw new UserError("account " + id + " needs " + ProbeMarket.text(needed) + " " + market.quote()
                    + " to cover its " + market.describe());
        }
        if (info.at("/limits/max_open_orders").asLong(RESERVE) < RESERVE) {
            throw new UserError("account " + id + " must be allowed " + RESERVE + " open orders");
        }
        final ObjectNode order = market.order(Probes.PREFIX + "test", api.nowMs() + TimeUnit.MINUTES.toMillis(1));
        final PublicApi.Reply trial = api.post("/orders/test", UUID.randomUUID().toString(), order);
        if (!trial.isOk()) {
            throw new UserError("the exchange would refuse " + market.describe() + ": " + trial.problem());
        }
        return new ProbeAccount(api, market, Long.parseUnsignedLong(id), balances);
    }

    long id() {
        return id;
    }

    /** Describes how the balances have changed since the start, as of at least the given sequence. */
    Optional<String> change(final long sequence) throws IOException {
        final Map<String, String> totals = totals(api.get("/account/balance?min_sequence=" + sequence));
        return totals.equals(totalsBefore)
                ? Optional.empty()
                : Optional.of("the account's balances have changed from " + totalsBefore + " to " + totals);
    }

    int openOrders(final long sequence) throws IOException {
        return api.get("/account/risk?min_sequence=" + sequence)
                .required("open_orders")
                .asInt();
    }

    void cancelProbes() throws IOException {
        api.delete("/orders?side=buy&symbol=" + ProbeMarket.inPath(market.symbol()));
    }

    private static Optional<String> otherUse(final PublicApi api, final JsonNode info) throws IOException {
        if (info.at("/api_key/permissions").valueStream().map(JsonNode::asText).anyMatch("withdraw"::equals)) {
            return Optional.of("is given with a key that may withdraw");
        }
        // Self-trade prevention would let the probes cancel the orders of the same firm.
        if (info.hasNonNull("sub_account_name")
                || !api.get("/account/sub-accounts").path("sub_accounts").isEmpty()) {
            return Optional.of("belongs to a firm with sub-accounts");
        }
        final JsonNode risk = api.get("/account/risk");
        final int open = risk.required("open_orders").asInt();
        if (open > 0) {
            return Optional.of("has " + Plural.of(open, "open order"));
        }
        if (risk.at("/dead_man_timer/timeout_ms").asLong() > 0
                || !risk.path("connections").isEmpty()
                || risk.path("holds")
                        .valueStream()
                        .anyMatch(hold -> hold.path("held").asDouble() > 0)) {
            return Optional.of("has a dead-man timer, a logical connection or held funds");
        }
        final JsonNode history = api.get("/orders?status=all");
        if (history.hasNonNull("warning")) {
            return Optional.of("cannot be checked: " + history.path("warning").asText());
        }
        return history.path("orders")
                .valueStream()
                .filter(order -> !order.path("client_order_id").asText().startsWith(Probes.PREFIX))
                .findFirst()
                .map(order -> "has placed order " + order.path("order_id").asText() + ", which was no probe");
    }

    private static Map<String, String> totals(final JsonNode balances) {
        final Map<String, String> totals = new TreeMap<>();
        for (final JsonNode balance : balances.required("balances")) {
            totals.put(balance.path("asset").asText(), balance.path("total").asText());
        }
        return totals;
    }
}
