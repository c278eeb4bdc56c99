package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;

/**
 * Places orders one at a time, retrying each with the same {@code newClientOrderId} until it gets a response. The first
 * timeouts are so short that most orders are sent more than once. Runs on its own thread.
 */
public final class ImpatientTrader implements Callable<Map<String, String>> {
    private static final int MAX_FIRST_TIMEOUT_MS = 12;
    private static final int MAX_SECOND_TIMEOUT_MS = 200;
    private static final Duration LATER_TIMEOUT = Duration.ofSeconds(3);

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERROR = 500;
    /** The error code for an expired timestamp. A retry carries a new timestamp. */
    private static final int TOO_LATE = -1021;
    /** The retry limit, which lies within the exchange's deduplication window. */
    private static final long TIMEOUT_NS = Duration.ofSeconds(20).toNanos();

    private final HttpClient http;
    private final String host;
    private final int port;
    private final ApiKey key;
    private final String name;
    private final String side;
    private final int orders;
    private final Random random;
    private volatile int requests;

    /**
     * Creates a trader with a new API key.
     *
     * @param side the side of all its orders, which rules out self-trades.
     */
    public ImpatientTrader(
            final RunningExchange exchange,
            final long account,
            final String name,
            final String side,
            final int orders,
            final long seed) {
        http = exchange.http();
        host = exchange.host();
        port = exchange.ports().rest(0);
        key = ApiKey.make(exchange, account);
        this.name = name;
        this.side = side;
        this.orders = orders;
        this.random = new Random(seed);
    }

    /** Returns the number of requests sent, including retries. */
    public int requests() {
        return requests;
    }

    /** Places the orders and returns their ids by client order id. The id is empty if no response was received. */
    @Override
    public Map<String, String> call() {
        final Map<String, String> ids = new HashMap<>();
        for (int i = 0; i < orders; i++) {
            final String id = name + i;
            ids.put(
                    id,
                    place("symbol=DECUSD&side=" + side
                            + "&type=LIMIT&timeInForce=GTC&quantity=0.1&price=100&newClientOrderId=" + id));
        }
        return ids;
    }

    private String place(final String order) {
        final long startNs = System.nanoTime();
        Duration timeout = Duration.ofMillis(1 + random.nextInt(MAX_FIRST_TIMEOUT_MS));
        for (int attempt = 1; System.nanoTime() - startNs < TIMEOUT_NS; attempt++) {
            requests++;
            final Optional<JsonNode> json = send(order, timeout);
            if (json.isPresent()) {
                return json.get().path("orderId").asText();
            }
            timeout = attempt == 1 ? Duration.ofMillis(1 + random.nextInt(MAX_SECOND_TIMEOUT_MS)) : LATER_TIMEOUT;
        }
        return "";
    }

    /** Sends an order over the common spot API; returns empty if it must be retried. */
    private Optional<JsonNode> send(final String parameters, final Duration timeout) {
        final String text = parameters + "&timestamp=" + System.currentTimeMillis();
        final String path = "/api/v3/order?" + text + "&signature=" + key.signSpot(text);
        final RestRequest request = RestRequest.of("POST", path, null).with("X-MBX-APIKEY", key.id());
        try {
            final HttpResponse<String> response = new RestDriver(http, host, port, timeout).callRaw(request);
            if (response.statusCode() == TOO_MANY || response.statusCode() >= SERVER_ERROR) {
                return Optional.empty();
            }
            final JsonNode json = MAPPER.readTree(response.body());
            if (json.path("code").asInt() == TOO_LATE) {
                return Optional.empty();
            }
            if (!json.has("orderId")) {
                throw new IllegalStateException(parameters + " was refused: " + response.body());
            }
            return Optional.of(json);
        } catch (final IOException ex) {
            return Optional.empty();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }
}
