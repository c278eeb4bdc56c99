package io.unidatum.exchange.gateway;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntUnaryOperator;

/** A customer's server on 127.0.0.1. */
public final class WebhookReceiver implements AutoCloseable {
    /** A pseudo status that delays the response until {@link #answerHeld} is called. */
    public static final int HOLD = 0;

    private static final ObjectMapper JSON = new ObjectMapper();

    public final List<Message> messages = new CopyOnWriteArrayList<>();

    /** Maps a request's number, starting at 1, to the HTTP status of its response. */
    public volatile IntUnaryOperator status = nth -> 204;

    public volatile Map<String, List<String>> responseHeaders = Map.of();

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private volatile HttpExchange held;

    /** A delivery as the server received it. */
    public record Message(Map<String, List<String>> headers, String body, JsonNode json) {
        public String id() {
            return headers.get("webhook-id").get(0);
        }

        /** Verifies the signature with the official Standard Webhooks library. */
        public void verify(final String secret) throws Exception {
            new Webhook(secret).verify(body, headers);
        }
    }

    public WebhookReceiver() throws IOException {
        server.createContext("/", this::receive);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/in";
    }

    /** Waits for at least {@code count} messages, and returns a field from each message received. */
    public List<String> awaitFields(final int count, final String pointer) {
        await().until(() -> messages.size() >= count);
        final List<String> fields = new ArrayList<>();
        messages.forEach(message -> fields.add(message.json.at(pointer).asText()));
        return fields;
    }

    public void answerHeld() throws IOException {
        held.sendResponseHeaders(204, -1);
        held.close();
    }

    private void receive(final HttpExchange exchange) throws IOException {
        final Map<String, List<String>> headers = new HashMap<>();
        exchange.getRequestHeaders().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
        final String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        final int answer = status.applyAsInt(messages.size() + 1);
        if (answer == HOLD) {
            held = exchange;
        }
        messages.add(new Message(headers, body, JSON.readTree(body)));
        if (answer != HOLD) {
            exchange.getResponseHeaders().putAll(responseHeaders);
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
