package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.account.Balance;
import io.unidatum.exchange.gateway.core.account.FeeFacts;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** REST endpoints for an account's balances, positions, fees and limits. Thread safe. */
record AccountEndpoints(Core core, OrderService orders) {

    CompletableFuture<Reply> balance(final ApiRequest request) {
        return query(
                request,
                request.reader(),
                (account, json) -> json.set("balances", LazyJson.array(account.balances(), Balance::toJson)));
    }

    CompletableFuture<Reply> positions(final ApiRequest request) {
        final Predicate<AccountFacts> isLong = account -> account.balances().size() > LazyJson.SMALL_ROWS;
        return query(request, request.reader(), isLong, (account, json) -> {
            json.set("positions", account.positions());
            json.set("by_symbol", account.positionsBySymbol());
        });
    }

    CompletableFuture<Reply> info(final ApiRequest request) {
        final Caller caller = request.reader();
        return query(request, caller, (account, json) -> {
            json.put("status", OrderRecord.name(account.status()));
            json.put("fee_tier", account.feeTier());
            FeeFacts.put(json, account.rates(0));
            json.put("sub_account_name", account.firm().name());
            json.set("limits", limits(core, account));
            if (!caller.isSigned()) {
                json.putNull("api_key");
                json.put("test_account", true);
                return;
            }
            final ArrayNode permissions = json.putObject("api_key")
                    .put("id", Long.toUnsignedString(caller.apiKeyId()))
                    .putArray("permissions");
            if (caller.mayRead()) {
                permissions.add("read");
            }
            if (caller.mayTrade()) {
                permissions.add("trade");
            }
            if (caller.mayWithdraw()) {
                permissions.add("withdraw");
            }
        });
    }

    CompletableFuture<Reply> risk(final ApiRequest request) {
        final Predicate<AccountFacts> isLong = account -> ReadModel.isLong(account.openOrderCount(), 0);
        return query(request, request.reader(), isLong, (account, json) -> {
            json.put("open_orders", account.openOrderCount());
            final ArrayNode holds = json.putArray("holds");
            for (final Balance balance : account.balances()) {
                if (balance.held() != 0) {
                    holds.addObject().put("asset", balance.asset()).put("held", Amounts.text(balance.held()));
                }
            }
            json.set("open_quantity", account.openQuantities());
            json.put("waiting_orders", account.waitingOrderCount());
            json.set("dead_man_timer", account.deadManTimer());
            json.set("connections", account.connections());
            json.set("limits", limits(core, account));
        });
    }

    CompletableFuture<Reply> fees(final ApiRequest request) {
        return query(request, request.reader(), (account, json) -> json.setAll(account.fees(now(account))));
    }

    CompletableFuture<Reply> feeSchedule(final ApiRequest request) {
        return core.readModel()
                .query(0, request.minSequence(), core.readWait(), view -> Reply.ok(FeeFacts.schedule(view)));
    }

    CompletableFuture<Reply> protections(final ApiRequest request) {
        return query(
                request,
                request.reader(),
                (account, json) -> json.set("protections", account.protections(now(account))));
    }

    CompletableFuture<Reply> protect(final ApiRequest request) {
        return orders.protect(request.origin(Access.TRADE), request.json()).thenApply(Reply::of);
    }

    /**
     * Returns the later of system time and the last event's time, because the latter does not advance while the
     * exchange is idle.
     */
    private static long now(final AccountFacts account) {
        return Math.max(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()), account.timeNs());
    }

    static ObjectNode limits(final Core core, final AccountFacts account) {
        final OrderRateLimit.Quota own = core.rateLimit().accountQuota(account.id());
        return account.limits()
                .put(
                        "gateway_orders_per_second",
                        core.rateLimit().gatewayQuota().limit())
                .put("gateway_orders_per_second_per_account", own == null ? null : Integer.valueOf(own.limit()));
    }

    private CompletableFuture<Reply> query(
            final ApiRequest request, final Caller caller, final BiConsumer<AccountFacts, ObjectNode> query) {
        return query(request, caller, account -> false, query);
    }

    private CompletableFuture<Reply> query(
            final ApiRequest request,
            final Caller caller,
            final Predicate<AccountFacts> isLong,
            final BiConsumer<AccountFacts, ObjectNode> query) {
        return core.accountList(caller.account(), request.minSequence(), isLong, account -> {
            final ObjectNode json = Json.ofAccount(caller.account());
            query.accept(account, json);
            json.put("sequence", account.sequence());
            final String warning = core.readModel().warning();
            return Reply.ok(warning == null ? json : json.put("warning", warning));
        });
    }
}
