package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.AccountRequests;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.unidatum.exchange.gateway.core.orders.QuoteJson;
import io.unidatum.exchange.gateway.core.orders.QuoteParser;
import io.unidatum.exchange.gateway.core.orders.QuoteRequest;
import io.unidatum.exchange.gateway.core.orders.Receipt;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import java.util.concurrent.CompletableFuture;

/** REST endpoints for limits, mass quotes, the dead-man timer and the kill switch. Thread safe. */
record RiskEndpoints(Core core, OrderService orders) {
    private static final long NS_PER_MS = 1_000_000;

    /** Returns the order rate limits and their remaining capacity at this gateway. */
    CompletableFuture<Reply> limits(final ApiRequest request) {
        final Caller caller = request.reader();
        return core.account(caller.account(), request.minSequence(), account -> {
            final long own = account.maxOrdersPerSecond();
            final ObjectNode json = Json.ofAccount(caller.account());
            final ArrayNode limits = json.putArray("orders_per_second");
            putLimit(limits, "gateway", core.rateLimit().gatewayQuota());
            putLimit(limits, "account_at_gateway", core.rateLimit().accountQuota(caller.account()));
            if (own > 0) {
                limits.addObject().put("scope", "account").put("limit", own).putNull("remaining");
            }
            return Reply.ok(json.put("sequence", account.sequence()));
        });
    }

    /** Returns the spending limits of the caller's key, or of another key of the same account. */
    CompletableFuture<Reply> spendingLimits(final ApiRequest request) {
        final Caller caller = request.reader();
        final String named = request.query("api_key");
        final long key = named == null ? caller.apiKeyId() : keyId(named);
        final long now = System.currentTimeMillis() * NS_PER_MS;
        return core.account(
                caller.account(),
                request.minSequence(),
                account -> Reply.ok(account.spendingLimits(key, Math.max(now, account.timeNs()))));
    }

    private static long keyId(final String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (final NumberFormatException ex) {
            throw ApiError.badRequest("INVALID_PARAMETER", "api_key must be the number of an API key");
        }
    }

    private static void putLimit(final ArrayNode limits, final String scope, final OrderRateLimit.Quota left) {
        if (left != null) {
            limits.addObject().put("scope", scope).put("limit", left.limit()).put("remaining", left.remaining());
        }
    }

    CompletableFuture<Reply> quote(final ApiRequest request) {
        final CommandOrigin origin = request.origin(Access.CANCEL);
        return quote(origin, QuoteParser.parse(request.marketInPath(core.instruments()), request.json()));
    }

    CompletableFuture<Reply> withdrawQuotes(final ApiRequest request) {
        final CommandOrigin origin = request.origin(Access.CANCEL);
        return quote(origin, QuoteRequest.withdrawal(request.marketInPath(core.instruments())));
    }

    private CompletableFuture<Reply> quote(final CommandOrigin origin, final QuoteRequest quote) {
        return orders.quote(origin, quote).thenApply(Reply::of);
    }

    CompletableFuture<Reply> quotes(final ApiRequest request) {
        final Caller caller = request.reader();
        final InstrumentInfo instrument = request.marketInPath(core.instruments());
        return core.readModel()
                .quotes(caller.account(), instrument.instrumentId(), request.minSequence(), core.readWait())
                .thenApply(open -> Reply.ok(QuoteJson.of(
                        caller.account(),
                        instrument,
                        open,
                        open.stream().mapToLong(OrderRecord::sequence).max().orElse(0))));
    }

    CompletableFuture<Reply> cancelAllAfter(final ApiRequest request) {
        final CommandOrigin origin = request.origin(Access.CANCEL);
        final long timeoutMs = AccountRequests.timeoutMs(request.json());
        return core.commands()
                .deadManTimer(origin, timeoutMs * NS_PER_MS, request.flag("firm"))
                .thenApply(receipt -> reply(
                        receipt,
                        Json.ofAccount(origin.account())
                                .put("timeout_ms", timeoutMs)
                                .put(
                                        "deadline",
                                        timeoutMs == 0 ? null : Times.text(receipt.timeNs() + timeoutMs * NS_PER_MS))
                                .put("sequence", receipt.sequence())));
    }

    CompletableFuture<Reply> killSwitch(final ApiRequest request) {
        final CommandOrigin origin = request.origin(Access.CANCEL);
        final String reason = AccountRequests.killReason(request.hasBody() ? request.json() : Json.object());
        return core.commands().killSwitch(origin, reason).thenCompose(receipt -> core.account(
                        origin.account(), receipt.sequence(), AccountFacts::openOrderCount)
                .handle((open, failure) -> {
                    final ObjectNode json = Json.ofAccount(origin.account()).put("status", "blocked");
                    if (failure == null) {
                        json.put("open_orders", open);
                    }
                    return reply(receipt, json.put("sequence", receipt.sequence()));
                }));
    }

    private static Reply reply(final Receipt receipt, final ObjectNode json) {
        return new Reply(200, json, receipt.replayed(), 0);
    }
}
