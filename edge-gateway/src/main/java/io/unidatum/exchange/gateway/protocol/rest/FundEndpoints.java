package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.FundFacts;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.SessionTokens;
import io.unidatum.exchange.gateway.core.history.KeyedPayments;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.Receipt;
import io.unidatum.exchange.gateway.core.orders.WithdrawalForm;
import io.unidatum.exchange.gateway.core.orders.WithdrawalParser;
import io.unidatum.exchange.gateway.core.orders.WithdrawalRequest;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.protocol.ledger.AccountLedger;
import io.unidatum.exchange.gateway.protocol.ledger.Destinations;
import io.unidatum.exchange.gateway.protocol.ledger.KnownNetworks;
import io.unidatum.exchange.gateway.protocol.ledger.LedgerClient;
import io.unidatum.exchange.gateway.protocol.people.WithdrawalGuard;
import io.unidatum.exchange.runtime.QrCodes;
import io.unidatum.exchange.runtime.bank.Beneficiaries;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** REST endpoints for withdrawals, deposits and proofs of settlement. Thread safe. */
final class FundEndpoints {
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 500;
    private static final Set<String> STATUSES = Set.of("pending", "sent", "completed", "failed");
    private static final Pattern DEPOSIT_ID = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern NETWORK = Pattern.compile("[a-z0-9-]{1,32}");

    private final Core core;
    private final AccountLedger ledger;
    private final KnownNetworks networks;
    private final Destinations destinations;
    private final WithdrawalGuard guard;

    FundEndpoints(
            final Core core, final LedgerClient client, final KnownNetworks networks, final WithdrawalGuard guard) {
        this.guard = guard;
        this.core = core;
        this.ledger = new AccountLedger(client, core.readModel(), core.readWait());
        this.networks = networks;
        this.destinations = new Destinations(core, client, networks);
    }

    CompletableFuture<Reply> assets(final ApiRequest request) {
        return networks.get()
                .thenCompose(known -> FundFacts.assets(core.readModel(), request.minSequence(), core.readWait(), known))
                .thenApply(assets -> Reply.ok(Json.object().set("assets", assets)));
    }

    CompletableFuture<Reply> withdraw(final ApiRequest request) {
        final CommandOrigin origin = core.commands().withFixedDeadline(request.origin(Access.WITHDRAW));
        final SessionTokens.Session session = request.session();
        final ObjectNode body = request.json();
        final WithdrawalForm form = WithdrawalParser.parse(body);
        if (!request.hasIdempotencyKey()) {
            return send(origin, form, session, body);
        }
        // The lookup comes first, because a check that the first attempt has passed may fail by now.
        return networks.get()
                .thenCompose(known -> core.earlierPayments().withdrawal(origin, form, known))
                .thenCompose(earlier -> earlier.map(first -> CompletableFuture.completedFuture(repeated(form, first)))
                        .orElseGet(() -> send(origin, form, session, body)));
    }

    private Reply repeated(final WithdrawalForm form, final KeyedPayments.Withdrawal first) {
        final ObjectNode json = FundFacts.withdrawal(first.asset(), first.view(), networks.now());
        final String beneficiary = Beneficiaries.normalise(form.payee().beneficiary());
        return new Reply(201, beneficiary.isEmpty() ? json : json.put("beneficiary", beneficiary), true, 0);
    }

    private CompletableFuture<Reply> send(
            final CommandOrigin origin,
            final WithdrawalForm form,
            final SessionTokens.Session session,
            final ObjectNode body) {
        return destinations.rules(origin.account(), form.asset()).thenCompose(rules -> {
            final WithdrawalRequest withdrawal = form.normalise(rules);
            return destinations
                    .check(rules, withdrawal)
                    .thenCompose(
                            passed -> core.readModel().asset(origin.account(), withdrawal.asset(), core.readWait()))
                    .thenCompose(assetId -> guard.check(session, origin.requestId(), withdrawal, body)
                            .thenCompose(confirmed -> core.commands().withdraw(origin, assetId, withdrawal)))
                    .thenCompose(receipt -> created(origin.account(), withdrawal, receipt));
        });
    }

    /** Builds the response to a committed withdrawal, which must succeed even if the read model lags. */
    private CompletableFuture<Reply> created(
            final long account, final WithdrawalRequest withdrawal, final Receipt receipt) {
        return core.account(account, receipt.sequence(), facts -> facts.withdrawal(receipt.id(), networks.now()))
                .exceptionally(failure -> null)
                .thenApply(json -> new Reply(
                        201, json == null ? pending(account, withdrawal, receipt) : json, receipt.replayed(), 0));
    }

    /** Renders a withdrawal from its request and receipt, which do not include the fee. */
    private ObjectNode pending(final long account, final WithdrawalRequest withdrawal, final Receipt receipt) {
        final AssetNetworks.Target target = networks.now().target(withdrawal.asset(), withdrawal.address());
        final ObjectNode json = Json.object()
                .put("withdrawal_id", Long.toUnsignedString(receipt.id()))
                .put("account", Long.toUnsignedString(account))
                .put("asset", withdrawal.asset())
                .put("amount", Amounts.text(withdrawal.amount()))
                .put("address", target.address())
                .put("network", target.network())
                .put("status", "pending")
                .put("requested_at", Times.text(receipt.timeNs()))
                .put("sequence", receipt.sequence());
        return withdrawal.beneficiary().isEmpty() ? json : json.put("beneficiary", withdrawal.beneficiary());
    }

    CompletableFuture<Reply> withdrawals(final ApiRequest request) {
        final Caller caller = request.reader();
        final long before = request.number("before", 0, 1, Long.MAX_VALUE);
        final StringBuilder path =
                list(request, caller, "/internal/withdrawals", before == 0 ? null : Long.toString(before));
        final String asset = request.query("asset");
        final String status = request.query("status");
        if (status != null && !STATUSES.contains(status)) {
            throw ApiError.badRequest("INVALID_PARAMETER", "status must be pending, sent, completed or failed");
        }
        if (status != null) {
            path.append("&status=").append(status);
        }
        if (asset == null) {
            return page(request, caller, path, "withdrawals", "withdrawal_id");
        }
        final String name = WithdrawalParser.assetName(asset);
        return core.readModel()
                .asset(caller.account(), name, core.readWait())
                .thenCompose(known ->
                        page(request, caller, path.append("&asset=").append(name), "withdrawals", "withdrawal_id"));
    }

    CompletableFuture<Reply> withdrawal(final ApiRequest request) {
        final Caller caller = request.reader();
        final long id = request.idInPath("id", "INVALID_WITHDRAWAL_ID", "a withdrawal id");
        return ledger.withdrawal(caller.account(), request.minSequence(), id).thenApply(Reply::ok);
    }

    CompletableFuture<Reply> deposits(final ApiRequest request) {
        final Caller caller = request.reader();
        final String before = request.query("before");
        if (before != null && !DEPOSIT_ID.matcher(before).matches()) {
            throw ApiError.badRequest("INVALID_PARAMETER", "before must be the deposit_id of a deposit");
        }
        return page(request, caller, list(request, caller, "/internal/deposits", before), "deposits", "deposit_id");
    }

    CompletableFuture<Reply> depositAddress(final ApiRequest request) {
        final Caller caller = request.reader();
        final String name = requiredAsset(request);
        final String named = request.query("network");
        final String network = named == null ? null : named.toLowerCase(Locale.ROOT);
        if (network != null && !NETWORK.matcher(network).matches()) {
            throw ApiError.badRequest("INVALID_PARAMETER", "network must be one of those in /api/v1/market/assets");
        }
        final boolean withCode = "true".equals(request.query("qr"));
        return core.account(caller.account(), request.minSequence(), account -> {
                    account.requireMaster().requireAsset(name);
                    return null;
                })
                .thenCompose(exists -> networks.get())
                .thenCompose(known -> {
                    if (!known.takesDeposits(name, network)) {
                        known.requireLoaded();
                        throw new ApiException(
                                422,
                                "DEPOSITS_DISABLED",
                                name + " has no deposit address" + (network == null ? "" : " on " + network)
                                        + " here: see /api/v1/account/deposit-instructions");
                    }
                    return ledger.depositAddress(caller.account(), name, network);
                })
                .thenApply(response -> Reply.ok(withCode ? withQrCode(response) : response));
    }

    CompletableFuture<Reply> depositInstructions(final ApiRequest request) {
        final long account = request.reader().account();
        final String name = requiredAsset(request);
        return core.account(account, request.minSequence(), facts -> {
                    facts.requireMaster().requireAsset(name);
                    return null;
                })
                .thenCompose(exists -> core.ledger().depositInstructions(account, name))
                .thenApply(text -> Reply.ok(Json.ofAccount(account)
                        .put("asset", name)
                        .put("instructions", text)
                        .put("reference", CustomerReference.of(account))));
    }

    static String requiredAsset(final ApiRequest request) {
        final String asset = request.query("asset");
        if (asset == null) {
            throw ApiError.badRequest("MISSING_FIELD", "give the asset: ?asset=DEC");
        }
        return WithdrawalParser.assetName(asset);
    }

    /** Adds a QR code of the address. */
    private static ObjectNode withQrCode(final ObjectNode response) {
        final String address = response.path("address").asText();
        response.putObject("qr").put("path", QrCodes.path(address)).put("size", QrCodes.size(address));
        return response;
    }

    /**
     * Returns a trade's settlement to its participants. Other callers get 404, so as not to reveal whether the trade
     * exists.
     */
    CompletableFuture<Reply> settlement(final ApiRequest request) {
        final Caller caller = request.reader();
        final long id = request.idInPath("trade_id", "INVALID_TRADE_ID", "a trade id");
        final String account = account(caller);
        return ledger.settlement(caller.account(), id).thenApply(json -> {
            final boolean maker = account.equals(json.path("maker_account").asText());
            final boolean taker = account.equals(json.path("taker_account").asText());
            if (!maker && !taker) {
                throw new ApiException(404, "UNKNOWN_TRADE", "your account made no trade with this id");
            }
            json.put("role", maker ? "maker" : "taker");
            return Reply.ok(json);
        });
    }

    private StringBuilder list(final ApiRequest request, final Caller caller, final String path, final String before) {
        final StringBuilder query = new StringBuilder(path)
                .append("?account=")
                .append(account(caller))
                .append("&limit=")
                .append(limit(request));
        if (before != null) {
            query.append("&before=").append(before);
        }
        return query;
    }

    private CompletableFuture<Reply> page(
            final ApiRequest request,
            final Caller caller,
            final StringBuilder path,
            final String list,
            final String idField) {
        final long limit = limit(request);
        return ledger.get(caller.account(), request.minSequence(), path.toString())
                .thenApply(json -> {
                    final ObjectNode response = Json.ofAccount(caller.account());
                    final JsonNode rows = json.path(list);
                    response.set(list, rows.isArray() ? rows : Json.array());
                    if (json.has("next_before")) {
                        response.set("next_before", json.get("next_before"));
                    } else if (rows.size() == limit && rows.get(rows.size() - 1).has(idField)) {
                        response.set("next_before", rows.get(rows.size() - 1).get(idField));
                    }
                    if (json.has("sequence")) {
                        response.set("sequence", json.get("sequence"));
                    }
                    return Reply.ok(response);
                });
    }

    private static long limit(final ApiRequest request) {
        return request.number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
    }

    private static String account(final Caller caller) {
        return Long.toUnsignedString(caller.account());
    }
}
