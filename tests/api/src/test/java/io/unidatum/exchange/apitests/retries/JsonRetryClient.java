package io.unidatum.exchange.apitests.retries;

import static io.unidatum.exchange.apitests.fixtures.RestClient.object;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Attempt;
import io.unidatum.exchange.apitests.retries.RetryClient.Response;
import io.unidatum.exchange.apitests.retries.RetryClient.Status;
import io.unidatum.exchange.apitests.retries.RetryClient.Trader;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/** Repeats writes under one idempotency key, over REST or, if it has a socket, over WebSocket. */
record JsonRetryClient(RestClient rest, WsClient socket, Trader trader) implements RetryClient {
    private static final String BUY = "'symbol':'DEC/USD','side':'buy','quantity':1";
    private static final String NAMED_BUY = BUY + ",'client_order_id':'mine'";

    @Override
    public Supplier<Response> send(final Write write, final Attempt attempt) {
        if (socket != null) {
            socket.send(object(message(write) + ",'id':1,'idempotency_key':'key','account':" + trader.account()));
            return () -> response(socket.next(message -> message.has("id")), false);
        }
        final String[] route = route(write).split(" ");
        final String body = route[0].equals("DELETE") ? null : object(fields(write));
        return RetryClient.inBackground(() -> {
            final RestClient.Response response =
                    rest.with("Idempotency-Key", "key").send(route[0], route[1], body);
            return response(response.json(), response.header("Idempotent-Replayed") != null);
        });
    }

    private static Response response(final JsonNode json, final boolean hasReplayHeader) {
        if (json.findValue("code") != null) {
            return new Response(Status.REFUSED, json.toString());
        }
        final boolean isReplayed = hasReplayHeader || json.findPath("replayed").asBoolean();
        return new Response(isReplayed ? Status.REPLAYED : Status.EXECUTED, json.toString());
    }

    private String route(final Write write) {
        return switch (write) {
            case OCO -> "POST /api/v1/orders/oco";
            case BATCH -> "POST /api/v1/orders/batch";
            case AMEND -> "PUT /api/v1/orders?client_order_id=" + TARGET;
            case CANCEL, CANCEL_LIST -> "DELETE /api/v1/orders?client_order_id=" + TARGET;
            case MASS_CANCEL -> "DELETE /api/v1/orders?all=true";
            case QUOTES -> "PUT /api/v1/quotes/DEC-USD";
            case KILL_SWITCH -> "POST /api/v1/account/kill-switch";
            case TIMER -> "POST /api/v1/account/cancel-all-after";
            case PROTECTION -> "PUT " + write.path;
            case RENAME -> "PUT " + write.path + "/" + trader.subAccount();
            case LIMITS -> "PUT " + write.path + "/" + trader.subAccount() + "/limits";
            case TRANSFER -> "POST /api/v1/account/transfers";
            case WITHDRAWAL -> "POST /api/v1/account/withdrawals";
            default -> "POST " + write.path;
        };
    }

    private String message(final Write write) {
        return switch (write) {
            case OCO -> "'type':'place_oco','order':" + object(fields(write));
            case BATCH -> "'type':'batch'," + fields(write);
            case AMEND -> "'type':'amend','client_order_id':'" + TARGET + "'," + fields(write);
            case CANCEL, CANCEL_LIST -> "'type':'cancel','client_order_id':'" + TARGET + "'";
            case MASS_CANCEL -> "'type':'cancel_all'";
            case PROTECTION -> "'type':'set_maker_protection'," + fields(write);
            default -> "'type':'place','order':" + object(fields(write));
        };
    }

    private String fields(final Write write) {
        return switch (write) {
            case RESTING_ORDER -> NAMED_BUY + ",'type':'limit','price':50";
            case FILLED_ORDER -> NAMED_BUY + ",'type':'limit','price':100";
            case OCO -> NAMED_BUY + ",'price':50,'stop_price':150";
            case BRACKET -> fields(Write.FILLED_ORDER) + ",'stop_loss':{'stop_price':40}";
            case OTOCO -> fields(Write.RESTING_ORDER) + ",'stop_loss':{'stop_price':40},'take_profit':{'price':150}";
            case BATCH -> "'orders':[{%s,'type':'limit','price':50},{%s}]".formatted(BUY, fields(Write.FILLED_ORDER));
            case AMEND -> "'quantity':1";
            case QUOTES -> "'bids':[[100,1]],'asks':[],'post_only':false";
            case KILL_SWITCH -> "'reason':'test'";
            case TIMER -> "'timeout_ms':3600000";
            case PROTECTION -> "'symbol':'DEC/USD','quantity':1,'window_ms':1000,'freeze_ms':1000";
            case SUB_ACCOUNT, RENAME -> "'name':'new'";
            case LIMITS -> "'max_position':5";
            case TRANSFER ->
                "'from_account':%d,'to_account':'%s','asset':'USD','amount':10"
                        .formatted(trader.account(), trader.subAccount());
            case WITHDRAWAL -> "'asset':'USD','amount':10,'address':'DE89370400440532013000'";
            default -> throw new IllegalArgumentException(write + " has no body");
        };
    }

    @Override
    public void close() {
        CloseHelper.close(socket);
    }
}
