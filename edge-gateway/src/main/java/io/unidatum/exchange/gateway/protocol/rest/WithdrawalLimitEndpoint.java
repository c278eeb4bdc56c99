package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.FundFacts;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The REST endpoint that reports what remains of an account's daily withdrawal limit. Thread safe. */
record WithdrawalLimitEndpoint(Core core) {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    CompletableFuture<Reply> get(final ApiRequest request) {
        final long account = request.reader().account();
        final String asset = FundEndpoints.requiredAsset(request);
        final long dayStartNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) / DAY_NS * DAY_NS;
        return core.account(account, request.minSequence(), facts -> {
                    facts.requireMaster();
                    return null;
                })
                .thenCompose(isMaster -> FundFacts.dailyLimit(core.readModel(), account, core.readWait(), asset))
                .thenCompose(limit -> core.ledger()
                        .withdrawnSince(account, limit.assetId(), dayStartNs)
                        .thenApply(used -> Reply.ok(toJson(account, asset, limit.amount(), used)
                                .put("resets_at", Times.text(dayStartNs + DAY_NS)))));
    }

    private static ObjectNode toJson(final long account, final String asset, final long limit, final long used) {
        // An operator may have lowered the limit below what was already used.
        final long remaining = Math.max(0, limit - used);
        return Json.ofAccount(account)
                .put("asset", asset)
                .put("daily_limit", limit == 0 ? null : Amounts.text(limit))
                .put("used", Amounts.text(used))
                .put("remaining", limit == 0 ? null : Amounts.text(remaining));
    }
}
