package io.unidatum.exchange.gateway.core.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.WithdrawalRulesView;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Renders assets, deposits and withdrawals as JSON. Stateless. */
public final class FundFacts {
    private FundFacts() {}

    /** An asset's daily withdrawal limit, which is 0 if there is none. */
    public record DailyLimit(int assetId, long amount) {}

    /** Returns all assets and their withdrawal rules, once the read model has reached a sequence. */
    public static CompletableFuture<ArrayNode> assets(
            final ReadModel readModel, final long minSequence, final Duration wait, final AssetNetworks networks) {
        return readModel.query(0, minSequence, wait, view -> {
            final ArrayNode list = Json.array();
            view.assets().forEach(asset -> list.add(asset(view, asset, networks)));
            return list;
        });
    }

    public static CompletableFuture<DailyLimit> dailyLimit(
            final ReadModel readModel, final long account, final Duration wait, final String asset) {
        return readModel.query(account, 0, wait, view -> {
            final int assetId = ReadModel.requireAsset(view, asset).assetId();
            final WithdrawalRulesView rules = view.withdrawalRules(assetId);
            return new DailyLimit(assetId, rules == null ? 0 : rules.dailyLimit());
        });
    }

    /** Fails if the cluster cannot record the cancel of a withdrawal yet. */
    public static CompletableFuture<Void> requireCancels(
            final ReadModel readModel, final long account, final Duration wait) {
        return readModel.query(account, 0, wait, view -> {
            if (view.encodingVersion() < EncodingVersions.SAFEGUARDS) {
                throw ApiError.unprocessable(
                        "UNSUPPORTED",
                        "cancelling a withdrawal needs encoding version " + EncodingVersions.SAFEGUARDS
                                + ": ask the operator");
            }
            return null;
        });
    }

    private static ObjectNode asset(final ExchangeView view, final AssetView asset, final AssetNetworks networks) {
        final ObjectNode json = Json.object()
                .put("asset", asset.name())
                .put("name", asset.displayName())
                .put("decimals", asset.decimals())
                .put("scale", asset.scale())
                .put("deposit_addresses", networks.takesDeposits(asset.name(), null));
        json.set("networks", networks.toJson(asset.name()));
        final WithdrawalRulesView rules = view.withdrawalRules(asset.assetId());
        final ObjectNode withdrawals = json.putObject("withdrawals");
        withdrawals.put("enabled", rules != null && rules.enabled());
        withdrawals.put("beneficiary", networks.of(asset.name()).isEmpty());
        if (rules != null) {
            withdrawals.put("fee", Amounts.text(rules.fee())).put("minimum", Amounts.text(rules.minimum()));
            withdrawals.put("daily_limit", rules.dailyLimit() == 0 ? null : Amounts.text(rules.dailyLimit()));
        }
        return json;
    }

    /** Renders a withdrawal as JSON; returns null for null. */
    static ObjectNode withdrawal(
            final ExchangeView view, final WithdrawalView withdrawal, final AssetNetworks networks) {
        return withdrawal == null
                ? null
                : withdrawal(view.asset(withdrawal.assetId()).name(), withdrawal, networks);
    }

    /** Renders a withdrawal of the named asset as JSON. */
    public static ObjectNode withdrawal(
            final String asset, final WithdrawalView withdrawal, final AssetNetworks networks) {
        final AssetNetworks.Target target = networks.target(asset, withdrawal.address());
        final ObjectNode json = Json.object()
                .put("withdrawal_id", Long.toUnsignedString(withdrawal.withdrawalId()))
                .put("account", Long.toUnsignedString(withdrawal.account()))
                .put("asset", asset)
                .put("amount", Amounts.text(withdrawal.amount()))
                .put("fee", Amounts.text(withdrawal.fee()))
                .put("address", target.address())
                .put("network", target.network())
                .put("status", status(withdrawal.state()))
                .put("transaction_id", target.transaction(withdrawal.transactionId()))
                .put("reason", withdrawal.reason().isEmpty() ? null : withdrawal.reason())
                .put("requested_at", time(withdrawal.requestedTime()))
                .put("ended_at", time(withdrawal.endedTime()))
                .put("sequence", withdrawal.sequence());
        putIfAny(json, "beneficiary", withdrawal.beneficiary());
        putIfAny(json, "reference", withdrawal.reference());
        return json;
    }

    /** Renders a credited deposit as JSON. */
    public static ObjectNode deposit(final Funding deposit) {
        final ObjectNode json = Json.object()
                .put("deposit_id", deposit.id())
                .put("transaction_id", deposit.id())
                .put("asset", deposit.asset())
                .put("amount", Amounts.text(deposit.amount()))
                .put("status", "credited")
                .put("credited_at", time(deposit.timeNs()));
        putIfAny(json, "reference", deposit.reference());
        putIfAny(json, "label", deposit.label());
        return json;
    }

    private static void putIfAny(final ObjectNode json, final String field, final String text) {
        if (!text.isEmpty()) {
            json.put(field, text);
        }
    }

    private static String status(final WithdrawalState state) {
        return switch (state) {
            case COMPLETED -> "completed";
            case FAILED -> "failed";
            default -> "pending";
        };
    }

    private static String time(final long time) {
        return time == 0 ? null : Times.text(time);
    }
}
