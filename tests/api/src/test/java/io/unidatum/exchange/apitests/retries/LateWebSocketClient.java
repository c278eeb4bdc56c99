package io.unidatum.exchange.apitests.retries;

import static io.unidatum.exchange.apitests.fixtures.RestClient.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import java.util.List;
import java.util.stream.Stream;

/** A session of the native or the Binance-compatible WebSocket API, with an API key. */
final class LateWebSocketClient implements LateClient {
    private static final int LOGON = 1;
    private static final int REQUEST = 2;

    private final LateRoute route;
    private final boolean isSpot;
    private final long apiKey;
    private final WsClient socket;
    private final String challenge;

    LateWebSocketClient(final LateRoute route, final int port, final long account) {
        this.route = route;
        isSpot = route.protocol == RetryExchange.Protocol.SPOT_WS;
        apiKey = RetryExchange.apiKeyOf(account);
        socket = WsClient.connect(port, isSpot ? "/ws-api/v3" : "/");
        challenge = isSpot ? null : socket.next("welcome").get("connection_id").asText();
        if (!logsOnLate() && route != LateRoute.SPOT_SIGNED) {
            logOn();
            assertThat(responseTo(LOGON)).doesNotContain("error");
        }
    }

    private boolean logsOnLate() {
        return route == LateRoute.WS_LATE_AUTH || route == LateRoute.SPOT_LATE_LOGON;
    }

    private void logOn() {
        final String now = Long.toString(System.currentTimeMillis());
        if (isSpot) {
            sendSpot(LOGON, "session.logon", signed("recvWindow=10000&timestamp=" + now));
        } else {
            socket.send(object("'type':'auth','id':%d,'api_key':'%d','timestamp':%s,'signature':'%s'"
                    .formatted(LOGON, apiKey, now, RestClient.signature(apiKey, 1, now, "AUTH", challenge, "", null))));
        }
    }

    @Override
    public void send(final Write write) {
        if (logsOnLate()) {
            logOn();
        }
        final long nowMs = System.currentTimeMillis();
        final boolean hasTime = route != LateRoute.WS_NO_TIME && route != LateRoute.SPOT_SESSION_NO_TIME;
        if (isSpot) {
            final String query =
                    LateHttpClient.spotQuery(write) + (hasTime ? "&recvWindow=10000&timestamp=" + nowMs : "");
            sendSpot(REQUEST, method(write), route == LateRoute.SPOT_SIGNED ? signed(query) : query);
        } else {
            socket.send(object(fields(write) + ",'id':" + REQUEST + (hasTime ? ",'timestamp':" + nowMs : "")));
        }
    }

    private static String fields(final Write write) {
        return switch (write) {
            case CANCEL -> "'type':'cancel','client_order_id':'" + RetryClient.TARGET + "'";
            case MASS_CANCEL -> "'type':'cancel_all'";
            default -> "'type':'place','idempotency_key':'key','order':" + LateHttpClient.ORDER;
        };
    }

    private static String method(final Write write) {
        return switch (write) {
            case CANCEL -> "order.cancel";
            case MASS_CANCEL -> "openOrders.cancelAll";
            default -> "order.place";
        };
    }

    private String signed(final String query) {
        final List<String> sorted =
                Stream.of((query + "&apiKey=" + apiKey).split("&")).sorted().toList();
        final String text = String.join("&", sorted);
        return text + "&signature=" + SpotApiClient.signature(apiKey, text);
    }

    private void sendSpot(final int id, final String method, final String query) {
        final ObjectNode message =
                RestClient.JSON.createObjectNode().put("id", id).put("method", method);
        final ObjectNode parameters = message.putObject("params");
        Stream.of(query.split("&")).map(pair -> pair.split("=")).forEach(pair -> parameters.put(pair[0], pair[1]));
        socket.send(message.toString());
    }

    @Override
    public String response() {
        return responseTo(REQUEST);
    }

    private String responseTo(final int id) {
        return socket.next(message -> message.path("id").asInt() == id).toString();
    }

    @Override
    public void close() {
        socket.close();
    }
}
