package io.unidatum.exchange.apitests.risk;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The native WebSocket, or the spot API's if {@code apiKey} is not 0. */
record WebSocketRiskClient(WsClient socket, long account, long apiKey) implements RiskClient {
    private static final int COMMAND_ID = BURST;
    private static final String ORDER = "{'symbol':'DEC/USD','side':'buy','type':'limit','quantity':1,'price':10}";

    @Override
    public void sendOrders(final boolean asQuotes) {
        for (int id = 0; id < BURST; id++) {
            if (asQuotes) {
                sendNative(id, "'type':'quote','symbol':'DEC/USD','bids':[[10,1]],'asks':[]");
            } else if (apiKey == 0) {
                sendNative(id, "'type':'place','order':" + ORDER);
            } else {
                sendSpot(id, "order.place", SpotApiClient.limit("BUY", "1", "10", ""));
            }
        }
    }

    @Override
    public CompletableFuture<String> send(final Command command) {
        if (apiKey != 0 && command == Command.CANCEL) {
            sendSpot(COMMAND_ID, "order.cancel", "symbol=DECUSD&origClientOrderId=target");
        } else if (apiKey != 0) {
            sendSpot(COMMAND_ID, "openOrders.cancelAll", "symbol=DECUSD");
        } else {
            sendNative(
                    COMMAND_ID,
                    switch (command) {
                        case CANCEL -> "'type':'cancel','client_order_id':'target'";
                        case CANCEL_BATCH -> "'type':'batch','orders':[{'op':'cancel','client_order_id':'target'}]";
                        case EMPTY_QUOTE -> "'type':'quote','symbol':'DEC/USD','bids':[],'asks':[]";
                        default -> "'type':'cancel_all'";
                    });
        }
        return RiskClient.inBackground(() ->
                RiskClient.result(socket.next(message -> message.path("id").asInt() == COMMAND_ID)));
    }

    private void sendNative(final int id, final String fields) {
        socket.send(RestClient.object(fields + ",'id':" + id + ",'account':" + account));
    }

    /** The id is part of the signed text, since two requests with one signature would count as one. */
    private void sendSpot(final int id, final String method, final String parameters) {
        final String query = parameters + "&recvWindow=" + (50_000 + id) + "&timestamp=" + System.currentTimeMillis()
                + "&apiKey=" + apiKey;
        final List<String> sorted = Stream.of(query.split("&")).sorted().toList();
        final ObjectNode message =
                RestClient.JSON.createObjectNode().put("id", id).put("method", method);
        final ObjectNode signed =
                message.putObject("params").put("signature", SpotApiClient.signature(apiKey, String.join("&", sorted)));
        sorted.stream().map(pair -> pair.split("=")).forEach(pair -> signed.put(pair[0], pair[1]));
        socket.send(message.toString());
    }

    @Override
    public void close() {
        socket.close();
    }
}
