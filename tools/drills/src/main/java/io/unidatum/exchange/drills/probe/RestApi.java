package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.VertxRestDriver;
import io.unidatum.exchange.runtime.Unchecked;
import io.vertx.core.AsyncResult;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Makes REST requests fail over between the addresses of one name. A dead host does not reset its connections, so a
 * request that is slow to complete is also sent to the next address, and the first final response wins. Thread safe.
 */
final class RestApi {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    /** A signature is valid for 10 s, so the last retry arrives within the 25 s for which its key is remembered. */
    private static final Duration RETRY_WINDOW = Duration.ofSeconds(14);

    private static final long MIN_BACK_OFF_MS = 50;
    private static final int MAX_CONNECTIONS = 32;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FIRST_SERVER_ERROR = 500;

    private final HttpClient http;
    private final String host;
    private final List<InetSocketAddress> addresses;
    private final Vertx vertx;
    private volatile int preferred;

    /**
     * A request below {@code /api/v1}.
     *
     * @param key signs the request; null for a public one.
     * @param idempotencyKey null for none.
     */
    record Request(HttpMethod method, String path, String body, ApiKey key, String idempotencyKey) {}

    /** The first final response to a request, and the number of attempts that had been started by then. */
    record Answer(RestResponse response, int attempts) {}

    private record Attempt(int address, AsyncResult<RestResponse> result) {
        boolean isFinal() {
            return result.succeeded()
                    && result.result().status() != TOO_MANY_REQUESTS
                    && result.result().status() < FIRST_SERVER_ERROR;
        }
    }

    RestApi(
            final Vertx vertx,
            final HttpClientOptions options,
            final String host,
            final List<InetSocketAddress> addresses) {
        this.vertx = vertx;
        this.host = host;
        this.addresses = addresses;
        http = vertx.createHttpClient(
                options.setConnectTimeout((int) RETRY_WINDOW.toMillis()),
                new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS).setMaxWaitQueueSize(MAX_CONNECTIONS));
    }

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    static JsonNode parse(final Buffer json) {
        return Unchecked.get(() -> MAPPER.readTree(json.getBytes()));
    }

    /** Sends a request that must succeed, and returns the response's body. */
    JsonNode call(final Request request, final Duration patience) throws IOException, InterruptedException {
        final RestResponse response = send(request, patience).response();
        if (response.status() / 100 != 2) {
            throw new IOException(request.path() + ": " + response);
        }
        return response.body();
    }

    /**
     * Sends a request until it has a final response.
     *
     * @param patience the time to wait for a response before the next address is tried.
     * @throws IOException if the outcome remains unknown.
     */
    Answer send(final Request request, final Duration patience) throws IOException, InterruptedException {
        final BlockingQueue<Attempt> completed = new LinkedBlockingQueue<>();
        final long deadlineNs = System.nanoTime() + RETRY_WINDOW.toNanos();
        long backOffMs = MIN_BACK_OFF_MS;
        String problem = "no response";
        final int first = preferred;
        for (int started = 0; System.nanoTime() - deadlineNs < 0; started++) {
            start(request, (first + started) % addresses.size(), completed);
            Attempt attempt = completed.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
            while (attempt != null) {
                if (attempt.isFinal()) {
                    preferred = attempt.address();
                    return new Answer(attempt.result().result(), started + 1);
                }
                problem = addresses.get(attempt.address()) + ": " + attempt.result();
                attempt = completed.poll(backOffMs, TimeUnit.MILLISECONDS);
            }
            backOffMs = Math.min(2 * backOffMs, patience.toMillis() / 2);
        }
        throw new IOException(request.path() + ": " + problem);
    }

    private void start(final Request request, final int address, final BlockingQueue<Attempt> completed) {
        final RestRequest signed = sign(request);
        final InetSocketAddress server = addresses.get(address);
        final RequestOptions options = VertxRestDriver.options(signed)
                .setServer(SocketAddress.inetSocketAddress(
                        server.getPort(), server.getAddress().getHostAddress()))
                .setHost(host)
                .setPort(server.getPort())
                .setTimeout(RETRY_WINDOW.toMillis());
        // Outside the event loop, a body could arrive before its handler is attached.
        vertx.runOnContext(ignored -> http.request(options)
                .compose(open -> VertxRestDriver.exchange(open, signed))
                .onComplete(result -> completed.add(new Attempt(address, result))));
    }

    /** Signs each attempt separately, because a signature can expire before the last retry. */
    private static RestRequest sign(final Request request) {
        final RestRequest plain = RestRequest.of(request.method().name(), "/api/v1" + request.path(), request.body())
                .withJsonType()
                .withIdempotencyKey(request.idempotencyKey());
        final ApiKey key = request.key();
        if (key == null) {
            return plain;
        }
        final byte[] secret = HexFormat.of().parseHex(key.secret());
        return plain.signed(key.id(), secret, Long.toString(System.currentTimeMillis()));
    }
}
