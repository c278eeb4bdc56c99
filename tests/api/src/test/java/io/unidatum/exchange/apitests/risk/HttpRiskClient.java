package io.unidatum.exchange.apitests.risk;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import java.util.concurrent.CompletableFuture;

/** REST, or the spot API's REST if {@code spot} is not null. */
record HttpRiskClient(RestClient rest, SpotApiClient spot) implements RiskClient {
    @Override
    public void sendOrders(final boolean asQuotes) {
        // HTTP/1.1 sends a request only after the previous response, so no earlier order can be under way.
    }

    @Override
    public CompletableFuture<String> send(final Command command) {
        return RiskClient.inBackground(
                () -> RiskClient.result((spot == null ? callNative(command) : callSpot(command)).json()));
    }

    private RestClient.Response callNative(final Command command) {
        return switch (command) {
            case CANCEL -> rest.delete("/api/v1/orders?client_order_id=target");
            case CANCEL_BATCH ->
                rest.post(
                        "/api/v1/orders/batch",
                        RestClient.object("'orders':[{'op':'cancel','client_order_id':'target'}]"));
            case MASS_CANCEL -> rest.delete("/api/v1/orders?all=true");
            case EMPTY_QUOTE -> rest.put("/api/v1/quotes/DEC-USD", RestClient.object("'bids':[],'asks':[]"));
            case KILL_SWITCH -> rest.post("/api/v1/account/kill-switch", "{}");
            case TIMER -> rest.post("/api/v1/account/cancel-all-after", RestClient.object("'timeout_ms':3600000"));
        };
    }

    private RestClient.Response callSpot(final Command command) {
        return command == Command.CANCEL
                ? spot.send("DELETE", "order", "symbol=DECUSD&recvWindow=60000&origClientOrderId=target")
                : spot.send("DELETE", "openOrders", "symbol=DECUSD&recvWindow=60000");
    }

    @Override
    public void close() {
        // All REST clients share one pool of connections.
    }
}
