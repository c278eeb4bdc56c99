package io.unidatum.exchange.apitests.cancels;

import static io.unidatum.exchange.apitests.fixtures.RestClient.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A socket of the native WebSocket API, or of the Binance-compatible one with signed requests. */
final class TimedWebSocketClient implements TimedClient {
    private final boolean isSpot;
    private final Market market;
    private final long account;
    private final long apiKey;
    private final WsClient socket;
    private int requests;

    TimedWebSocketClient(
            final int port, final boolean isSpot, final Market market, final long account, final long apiKey) {
        this.isSpot = isSpot;
        this.market = market;
        this.account = account;
        this.apiKey = apiKey;
        socket = WsClient.connect(port, isSpot ? "/ws-api/v3" : "/");
    }

    @Override
    public void place(final Cancel target, final long timeMs, final long windowMs) {
        final String response;
        if (isSpot) {
            response = sendSpot("order.place", TimedHttpClient.spotOrder(market), timeMs, windowMs);
        } else if (target == Cancel.EMPTY_QUOTE) {
            response = sendNative("'type':'quote','symbol':'" + market.symbol() + "','bids':[[5,1]],'asks':[]", timeMs);
        } else {
            response = sendNative("'type':'place','order':" + TimedHttpClient.order(market), timeMs);
        }
        assertThat(response).contains("\"status\":20");
    }

    @Override
    public Answer cancel(final Cancel cancel, final long timeMs, final long windowMs) {
        if (isSpot) {
            final String method = cancel == Cancel.MASS ? "openOrders.cancelAll" : "order.cancel";
            final String parameters = TimedHttpClient.spotCancel(market, cancel);
            return TimedHttpClient.answer(true, cancel, sendSpot(method, parameters, timeMs, windowMs));
        }
        final String fields =
                switch (cancel) {
                    case BY_CLIENT_ID -> "'type':'cancel','client_order_id':'" + market.orderName() + "'";
                    case MASS -> "'type':'cancel_all'";
                    case EMPTY_QUOTE -> "'type':'quote','symbol':'" + market.symbol() + "','bids':[],'asks':[]";
                };
        return TimedHttpClient.answer(false, cancel, sendNative(fields, timeMs));
    }

    private String sendNative(final String fields, final long timeMs) {
        return call(object(fields + ",'account':'%d','id':%d,'timestamp':%d".formatted(account, ++requests, timeMs)));
    }

    private String sendSpot(final String method, final String parameters, final long timeMs, final long windowMs) {
        final String all = parameters + "&apiKey=" + apiKey + "&recvWindow=" + windowMs + "&timestamp=" + timeMs;
        final String sorted = Stream.of(all.split("&")).sorted().collect(Collectors.joining("&"));
        final ObjectNode message =
                RestClient.JSON.createObjectNode().put("id", ++requests).put("method", method);
        final ObjectNode fields = message.putObject("params").put("signature", SpotApiClient.signature(apiKey, sorted));
        Stream.of(sorted.split("&")).map(pair -> pair.split("=")).forEach(pair -> fields.put(pair[0], pair[1]));
        return call(message.toString());
    }

    private String call(final String text) {
        return socket.send(text)
                .next(message -> message.path("id").asInt() == requests)
                .toString();
    }

    @Override
    public void close() {
        socket.close();
    }
}
