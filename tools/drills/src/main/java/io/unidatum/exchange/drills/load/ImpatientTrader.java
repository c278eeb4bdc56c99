package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;

/**
 * Places one order after the other, and sends each again under the same {@code newClientOrderId} until it is answered.
 * It stops listening so soon at first that most orders are sent more than once. Runs on a thread of its own.
 */
public final class ImpatientTrader implements Callable<Map<String, String>> {
    private static final int MOST_FIRST_MS = 12;
    private static final int MOST_SECOND_MS = 200;
    private static final Duration THEN = Duration.ofSeconds(3);

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERROR = 500;
    /** The time stamp came too late: sent again, it has a new one. */
    private static final int TOO_LATE = -1021;
    /** Within what the exchange promises to remember an order for. */
    private static final long TIMEOUT_NS = Duration.ofSeconds(20).toNanos();

    private final HttpClient http;
    private final String url;
    private final ApiKey key;
    private final String name;
    private final String side;
    private final int orders;
    private final Random random;
    private volatile int requests;

    /**
     * Creates it with a new API key.
     *
     * @param side of all its orders, so that it never meets its own.
     */
    public ImpatientTrader(
            final RunningExchange exchange,
            final long account,
            final String name,
            final String side,
            final int orders,
            final long seed) {
        http = exchange.http();
        url = exchange.restUrl(0) + "/api/v3/order?";
        key = ApiKey.make(exchange, account);
        this.name = name;
        this.side = side;
        this.orders = orders;
        this.random = new Random(seed);
    }

    /** How often it has sent an order, first attempts included. */
    public int requests() {
        return requests;
    }

    /**
     * Places the orders, and returns the exchange's order ids by the client's; the id of an order that was never
     * answered is empty.
     */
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
        Duration timeout = Duration.ofMillis(1 + random.nextInt(MOST_FIRST_MS));
        for (int attempt = 1; System.nanoTime() - startNs < TIMEOUT_NS; attempt++) {
            requests++;
            final Optional<JsonNode> answer = send(order, timeout);
            if (answer.isPresent()) {
                return answer.get().path("orderId").asText();
            }
            timeout = attempt == 1 ? Duration.ofMillis(1 + random.nextInt(MOST_SECOND_MS)) : THEN;
        }
        return "";
    }

    /** Sends an order as programs made for other exchanges do; returns nothing if it is in doubt what became of it. */
    private Optional<JsonNode> send(final String parameters, final Duration timeout) {
        final String text = parameters + "&timestamp=" + System.currentTimeMillis();
        final HttpRequest request = HttpRequest.newBuilder(URI.create(url + text + "&signature=" + key.signSpot(text)))
                .header("X-MBX-APIKEY", key.id())
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            final HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() == TOO_MANY || response.statusCode() >= SERVER_ERROR) {
                return Optional.empty();
            }
            final JsonNode answer = MAPPER.readTree(response.body());
            if (answer.path("code").asInt() == TOO_LATE) {
                return Optional.empty();
            }
            if (!answer.has("orderId")) {
                throw new IllegalStateException(parameters + " was refused: " + response.body());
            }
            return Optional.of(answer);
        } catch (final IOException ex) {
            return Optional.empty();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }
}
