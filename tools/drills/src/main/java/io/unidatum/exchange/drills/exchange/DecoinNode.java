package io.unidatum.exchange.drills.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.runtime.Unchecked;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

/** A client for the public API of the development DeCoin node. */
public final class DecoinNode {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MINED = Duration.ofSeconds(60);

    private final RunningExchange exchange;
    private final String url;

    DecoinNode(final RunningExchange exchange) {
        this.exchange = exchange;
        url = Objects.requireNonNullElse(
                exchange.setting("DECOIN_NODE_URL"),
                "http://" + exchange.host() + ":" + exchange.ports().decoin());
    }

    String url() {
        return url;
    }

    /** Returns the JSON response, or a {@code MissingNode} if the request fails. */
    public JsonNode get(final String path) {
        return exchange.getJson(url + path);
    }

    /**
     * Mints DEC to an address.
     *
     * @param amount the amount in base units.
     * @return the transaction id, or an empty string if the node rejected the transaction.
     */
    public String pay(final String address, final long amount) {
        final ObjectNode transfer = MAPPER.createObjectNode()
                .put("sender", "system")
                .put("recipient", address)
                .put("amount", amount)
                .put("transaction_type", "standard")
                .put("nonce", 0)
                .put("timestamp", System.currentTimeMillis() / 1_000);
        transfer.putObject("metadata").put("fee", 0).put("note", "drill " + UUID.randomUUID());
        return post("/transaction", transfer.toString())
                .path("data")
                .path("transaction_id")
                .asText();
    }

    /** Sends base units from a new wallet. Without development funding, the exchange counts only signed transfers. */
    public void paySigned(final String address, final long amount) {
        submit(sign(address, amount, System.currentTimeMillis() / 1_000));
    }

    /** Funds a new wallet, and returns its transfer. The node expects the timestamp in seconds, but takes any. */
    public String sign(final String address, final long amount, final long timestamp) {
        final OutsideWallet wallet = new OutsideWallet();
        pay(wallet.address(), amount);
        Await.until(
                "the payer has DEC",
                MINED,
                () -> get("/balance/" + wallet.address()).path("balance").asDouble() > 0);
        return wallet.transfer(address, amount, timestamp);
    }

    /** Posts a transfer from {@link #sign}. */
    public void submit(final String transfer) {
        final JsonNode response = post("/transaction", transfer);
        if (!response.path("data").has("transaction_id")) {
            throw new IllegalStateException("the DeCoin node refused a signed transfer: " + response);
        }
    }

    /** Sets fault injection switches on the node, given as a query string. */
    public void fault(final String switches) {
        post("/devnet/faults?" + switches, "{}");
    }

    private JsonNode post(final String path, final String json) {
        final HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        return Unchecked.get(() -> MAPPER.readTree(exchange.http()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body()));
    }
}
