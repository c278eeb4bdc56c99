package io.unidatum.exchange.apitests.retries;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Attempt;
import io.unidatum.exchange.apitests.retries.RetryClient.Response;
import io.unidatum.exchange.apitests.retries.RetryClient.Status;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Repeats writes of the Binance-compatible API with a new signature, over REST or, if it has a socket, over WebSocket.
 */
record SpotRetryClient(SpotApiClient rest, WsClient socket, long apiKey) implements RetryClient {
    /** A timestamp may be up to a second ahead, which shortens the wait before an id can be reused. */
    private static final long AHEAD_MS = 900;

    private static final long REUSE_AFTER_MS = 1_200;
    private static final AtomicInteger REQUESTS = new AtomicInteger();

    private static final String ORDER = "&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&newClientOrderId=mine&price=";
    private static final String ENTRY = "&listClientOrderId=mine&workingType=LIMIT&workingSide=BUY&workingQuantity=1"
            + "&pendingSide=SELL&pendingQuantity=1&workingPrice=";

    private record Call(String verb, String path, String method, String parameters) {}

    @Override
    public Supplier<Response> send(final Write write, final Attempt attempt) {
        final Call call = call(write);
        final long nowMs = System.currentTimeMillis();
        final long timeMs = attempt == Attempt.REUSE && call.verb().equals("POST")
                ? await().until(() -> System.currentTimeMillis() + AHEAD_MS, time -> time > nowMs + REUSE_AFTER_MS)
                : nowMs;
        // Two attempts within one millisecond must still have different signatures.
        final String query = "symbol=DECUSD&recvWindow=" + (20_000 + REQUESTS.incrementAndGet()) + call.parameters();
        if (socket == null) {
            return RetryClient.inBackground(() -> {
                final RestClient.Response response = rest.sendAt(timeMs, call.verb(), call.path(), query);
                return response(response.status(), response.json());
            });
        }
        socket.send(signedMessage(call.method(), query + "&timestamp=" + timeMs + "&apiKey=" + apiKey));
        return () -> {
            final JsonNode json = socket.next();
            return response(json.path("status").asInt(), json);
        };
    }

    private String signedMessage(final String method, final String query) {
        final ObjectNode message =
                RestClient.JSON.createObjectNode().put("id", 1).put("method", method);
        final List<String> sorted = Stream.of(query.split("&")).sorted().toList();
        final ObjectNode parameters = message.putObject("params").put("signature", rest.sign(String.join("&", sorted)));
        sorted.stream().map(pair -> pair.split("=")).forEach(pair -> parameters.put(pair[0], pair[1]));
        return message.toString();
    }

    private static Response response(final int status, final JsonNode json) {
        return new Response(status == 200 ? Status.ACCEPTED : Status.REFUSED, json.toString());
    }

    private static Call call(final Write write) {
        return switch (write) {
            case RESTING_ORDER -> new Call("POST", "order", "order.place", ORDER + 50);
            case FILLED_ORDER -> new Call("POST", "order", "order.place", ORDER + 100);
            case OCO ->
                new Call(
                        "POST",
                        "orderList/oco",
                        "orderList.place.oco",
                        "&listClientOrderId=mine&side=BUY&quantity=1"
                                + "&belowType=LIMIT_MAKER&belowPrice=50&aboveType=STOP_LOSS&aboveStopPrice=150");
            case BRACKET ->
                new Call(
                        "POST",
                        "orderList/oto",
                        "orderList.place.oto",
                        ENTRY + "100&pendingType=STOP_LOSS&pendingStopPrice=40");
            case OTOCO ->
                new Call(
                        "POST",
                        "orderList/otoco",
                        "orderList.place.otoco",
                        ENTRY + "50&pendingAboveType=LIMIT_MAKER&pendingAbovePrice=150"
                                + "&pendingBelowType=STOP_LOSS&pendingBelowStopPrice=40");
            case REPLACE ->
                new Call(
                        "POST",
                        "order/cancelReplace",
                        "order.cancelReplace",
                        ORDER + "51&cancelReplaceMode=STOP_ON_FAILURE&cancelOrigClientOrderId=" + TARGET);
            case AMEND ->
                new Call(
                        "PUT",
                        "order/amend/keepPriority",
                        "order.amend.keepPriority",
                        "&newQty=1&origClientOrderId=" + TARGET);
            case CANCEL -> new Call("DELETE", "order", "order.cancel", "&origClientOrderId=" + TARGET);
            case CANCEL_LIST -> new Call("DELETE", "orderList", "orderList.cancel", "&listClientOrderId=" + TARGET);
            case MASS_CANCEL -> new Call("DELETE", "openOrders", "openOrders.cancelAll", "");
            default -> throw new IllegalArgumentException("this API has no " + write);
        };
    }

    @Override
    public void close() {
        CloseHelper.close(socket);
    }
}
