package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.drills.history.RecordedResponse;
import io.unidatum.exchange.drills.history.RestResponses;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.protocol.Decimal8;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends concurrent REST requests over multiple connections, as test accounts in development mode. */
final class RestLine implements Line {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    /** The retry window. A key is remembered for 25 s, and the last attempt is valid for another 10 s. */
    private static final long RETRY_WINDOW_NS = TimeUnit.SECONDS.toNanos(14);
    /** The request timeout, which exceeds the gateway's own response deadline of 8 s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final String ORDERS = "/api/v1/orders";
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY = 429;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int NOT_AVAILABLE = 503;

    private final String gateway;
    private final RestDriver rest;

    RestLine(final String gateway, final String host, final int port) {
        this.gateway = gateway;
        // HTTP/2 would limit the client to 100 requests in flight.
        this.rest = new RestDriver(RestDriver.newHttp1Client(CONNECT_TIMEOUT), host, port, TIMEOUT);
    }

    @Override
    public boolean carries(final Kind kind) {
        return true;
    }

    @Override
    public boolean repeats(final Line other) {
        return other instanceof RestLine;
    }

    @Override
    public long retryWindowNs() {
        return RETRY_WINDOW_NS;
    }

    @Override
    public String gateway() {
        return gateway;
    }

    @Override
    public CompletableFuture<AttemptResult> send(final LoadCall call) {
        return rest.sendRaw(restRequest(call))
                .handle((response, failure) -> failure == null
                        ? reply(call.request().kind(), response.statusCode(), response.body())
                        : broken(failure));
    }

    @Override
    public void close() {
        // The HTTP client closes when it is garbage collected.
    }

    private static RestRequest restRequest(final LoadCall call) {
        final RecordedRequest request = call.request();
        final String path = path(request);
        final RestRequest anonymous =
                switch (request.kind()) {
                    case NEW -> RestRequest.of("POST", path, body(request));
                    case AMEND -> RestRequest.of("PUT", path, body(request));
                    case CANCEL -> RestRequest.of("DELETE", path, null);
                    default -> RestRequest.of("GET", path, null);
                };
        return anonymous.as(call.account()).withIdempotencyKey(call.key()).stamped();
    }

    private static String path(final RecordedRequest request) {
        return switch (request.kind()) {
            case NEW -> ORDERS;
            case CANCEL, AMEND -> target(request);
            case READ_ORDER -> ORDERS + "/" + request.orderId() + minSequence(request, "?");
            case READ_OPEN_ORDERS -> ORDERS + "?status=open&limit=500" + minSequence(request, "&");
            case READ_BALANCE -> "/api/v1/account/balance" + minSequence(request, "?");
        };
    }

    private static String target(final RecordedRequest request) {
        return request.orderId() == 0
                ? ORDERS + "?client_order_id=" + request.clientOrderId()
                : ORDERS + "/" + request.orderId();
    }

    private static String minSequence(final RecordedRequest request, final String joint) {
        return request.minSequence() == 0 ? "" : joint + "min_sequence=" + request.minSequence();
    }

    private static String body(final RecordedRequest request) {
        final ObjectNode json = MAPPER.createObjectNode();
        if (request.kind() == Kind.NEW) {
            json.put("symbol", request.symbol())
                    .put("side", request.side())
                    .put("type", request.type())
                    .put("time_in_force", request.timeInForce())
                    .put("client_order_id", request.clientOrderId());
        }
        if (request.price() != 0) {
            json.put("price", Decimal8.format(request.price()));
        }
        json.put("quantity", Decimal8.format(request.quantity()));
        return json.toString();
    }

    /** Classifies an HTTP response as accepted, rejected, refused or in doubt. */
    static AttemptResult reply(final Kind kind, final int status, final byte[] text) {
        final JsonNode body;
        try {
            body = MAPPER.readTree(text);
        } catch (final IOException ex) {
            return AttemptResult.without(AttemptResult.Result.IN_DOUBT, status + " not JSON");
        }
        if (status == OK || status == CREATED) {
            return AttemptResult.accepted(RestResponses.parse(kind, body));
        }
        if (kind == Kind.READ_ORDER && status == NOT_FOUND) {
            return AttemptResult.accepted(RecordedResponse.orders(0, List.of()));
        }
        final String code = status + " " + body.path("error").path("code").asText();
        if (status == NOT_AVAILABLE || status == TOO_MANY) {
            return AttemptResult.without(AttemptResult.Result.REFUSED, code);
        }
        return AttemptResult.without(
                status < FIRST_SERVER_ERROR ? AttemptResult.Result.REJECTED : AttemptResult.Result.IN_DOUBT, code);
    }

    private static AttemptResult broken(final Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof ConnectException)) {
            cause = cause.getCause();
        }
        final String code = cause.getClass().getSimpleName();
        return AttemptResult.without(
                cause instanceof ConnectException ? AttemptResult.Result.UNREACHABLE : AttemptResult.Result.IN_DOUBT,
                code);
    }
}
