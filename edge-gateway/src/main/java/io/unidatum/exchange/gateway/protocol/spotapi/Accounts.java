package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.account.Balance;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Spot API queries for an account's balances, permissions and fees. Thread safe. */
record Accounts(Core core) {

    CompletableFuture<JsonNode> account(final Request request) {
        final boolean withoutZero = request.parameters().flag("omitZeroBalances", false);
        request.parameters().rejectUnknown();
        final Caller caller = request.caller();
        return core.account(caller.account(), 0, account -> {
            final boolean isActive = account.status() == AccountStatus.ACTIVE;
            final Fees fees = Fees.of(account, 0);
            final ObjectNode json = Json.object()
                    .put("makerCommission", fees.makerBips())
                    .put("takerCommission", fees.takerBips())
                    .put("buyerCommission", 0)
                    .put("sellerCommission", 0);
            json.set("commissionRates", fees.toJson(true));
            json.put("canTrade", isActive && caller.mayTrade());
            json.put("canWithdraw", isActive && caller.mayWithdraw() && !account.isSubAccount());
            json.put("canDeposit", !account.isSubAccount());
            json.put("brokered", false);
            json.put("requireSelfTradePrevention", true);
            json.put("preventSor", true);
            json.set("updateTime", Timestamp.of(account.timeNs()));
            json.put("accountType", "SPOT");
            json.set("balances", balances(account, withoutZero));
            json.putArray("permissions").add("SPOT");
            json.put("uid", caller.account());
            return json;
        });
    }

    CompletableFuture<JsonNode> commission(final Request request) {
        final InstrumentInfo instrument = request.parameters().market(core.instruments());
        request.parameters().rejectUnknown();
        return core.account(request.account(), 0, account -> {
            final Fees fees = Fees.of(account, instrument.instrumentId());
            final ObjectNode json = Json.object().put("symbol", instrument.compactSymbol());
            json.set("standardCommission", fees.toJson(true));
            json.set("specialCommission", Fees.NONE.toJson(true));
            json.set("taxCommission", Fees.NONE.toJson(true));
            json.set("discount", Fees.noDiscount(instrument));
            return json;
        });
    }

    /** Returns the fee rates as a list, for clients that use the wallet API's endpoint. */
    CompletableFuture<JsonNode> tradeFees(final Request request) {
        final List<InstrumentInfo> wanted =
                core.instruments().oneOrAll(request.parameters().text("symbol"));
        request.parameters().rejectUnknown();
        return core.accountList(request.account(), 0, account -> wanted.size() > LazyJson.SMALL_ROWS, account -> {
            return Json.array(wanted, instrument -> {
                final ObjectNode rates =
                        Fees.of(account, instrument.instrumentId()).toJson(false);
                return Json.object()
                        .put("symbol", instrument.compactSymbol())
                        .<ObjectNode>set("makerCommission", rates.get("maker"))
                        .set("takerCommission", rates.get("taker"));
            });
        });
    }

    /** Returns the account's usage of the order rate limit at this gateway. */
    CompletableFuture<JsonNode> orderCount(final Request request) {
        request.parameters().rejectUnknown();
        return CompletableFuture.completedFuture(Json.array().add(Rules.ordersSent(core, request.account())));
    }

    private static ArrayNode balances(final AccountFacts account, final boolean withoutZero) {
        final ArrayNode list = Json.array();
        for (final Balance balance : account.balances()) {
            if (!withoutZero || balance.total() != 0) {
                list.addObject()
                        .put("asset", balance.asset())
                        .put("free", Decimals.text(balance.available()))
                        .put("locked", Decimals.text(balance.held()));
            }
        }
        return list;
    }
}
