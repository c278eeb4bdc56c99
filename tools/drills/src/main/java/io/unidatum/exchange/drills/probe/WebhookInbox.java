package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.runtime.Hmac;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;

/** Checks and stores a webhook's messages. A message may arrive again, but only under the same id. Thread safe. */
final class WebhookInbox {
    private final TreeMap<Long, String> events = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();
    private final byte[] secret;

    WebhookInbox(final String secret) {
        this.secret = Base64.getDecoder().decode(secret.substring("whsec_".length()));
    }

    static String fill(final String clientOrderId) {
        return "the fill of " + clientOrderId;
    }

    static String deposit(final String id) {
        return "deposit " + id;
    }

    static String withdrawal(final String id, final String status) {
        return "withdrawal " + id + " as " + status;
    }

    synchronized void receive(final String id, final String timestamp, final String signatures, final Buffer body) {
        final byte[] prefix = (id + "." + timestamp + ".").getBytes(StandardCharsets.UTF_8);
        final String signature = "v1," + Base64.getEncoder().encodeToString(Hmac.of(secret, prefix, body.getBytes()));
        if (signatures == null || !List.of(signatures.split(" ")).contains(signature)) {
            violations.add(id + " has a wrong signature");
            return;
        }
        final long number = Long.parseLong(id.substring("evt_".length()));
        final String event = describe(RestApi.parse(body));
        final String earlier = events.putIfAbsent(number, event);
        if (earlier == null && number < events.lastKey()) {
            violations.add(id + " arrived out of order");
        } else if (earlier != null && !earlier.equals(event)) {
            violations.add(id + " was used for " + earlier + " and for " + event);
        }
    }

    /** Returns the event of each distinct id. */
    synchronized List<String> events() {
        return List.copyOf(events.values());
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    private static String describe(final JsonNode message) {
        final JsonNode data = message.path("data");
        return switch (message.path("type").asText()) {
            case "fill" -> fill(data.path("client_order_id").asText());
            case "deposit" -> deposit(data.path("deposit_id").asText());
            case "withdrawal" ->
                withdrawal(
                        data.path("withdrawal_id").asText(), data.path("status").asText());
            default -> message.toString();
        };
    }
}
