package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.account.Balance;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.history.TransferRow;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.FirmRequestParser;
import io.unidatum.exchange.gateway.core.orders.Receipt;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** REST endpoints with which a master account manages sub-accounts and transfers. Thread safe. */
record FirmEndpoints(Core core) {
    /** A sub-account is listed with its limits and its balances. */
    private static final int ROWS_PER_SUB_ACCOUNT = 4;

    private static final String SUB_ACCOUNT = "sub_account";
    private static final int DEFAULT_ROWS = 100;

    /** Wraps a route so that a master can call it for a sub-account, with the permissions of its own key. */
    Route orSubAccount(final Route route) {
        return orSubAccount(route, false);
    }

    /**
     * Wraps a route that can lift a sub-account's protection. Keys with spending limits may not use it for
     * sub-accounts.
     */
    Route orManagedSubAccount(final Route route) {
        return orSubAccount(route, true);
    }

    private Route orSubAccount(final Route route, final boolean manages) {
        final Endpoint endpoint = request -> {
            final long id = request.number(SUB_ACCOUNT, 0, 1, Long.MAX_VALUE);
            if (id == 0) {
                return route.endpoint().serve(request);
            }
            final Caller caller = request.caller();
            final long minSequence = route.parameters().contains("min_sequence") ? request.minSequence() : 0;
            return asMaster(
                            caller,
                            minSequence,
                            master -> manages
                                    ? managed(master, caller, id)
                                    : master.firm().subAccount(id))
                    .thenComposeAsync(found -> route.endpoint().serve(request.actingFor(caller, id)), request.loop());
        };
        return new Route(
                route.method(),
                route.path(),
                endpoint,
                route.parameters().and(SUB_ACCOUNT),
                route.fields(),
                route.sendsCommand(),
                route.mayBeLate());
    }

    CompletableFuture<Reply> list(final ApiRequest request) {
        final Predicate<AccountFacts> isLong =
                account -> account.firm().subAccounts().size() * ROWS_PER_SUB_ACCOUNT > LazyJson.SMALL_ROWS;
        return core.accountList(request.reader().account(), request.minSequence(), isLong, account -> {
            final AccountFacts master = account.requireMaster();
            final ObjectNode json = Json.ofAccount(master.id());
            json.set("sub_accounts", Json.array(master.firm().subAccounts(), this::toJson));
            return Reply.ok(json.put("sequence", master.sequence()));
        });
    }

    CompletableFuture<Reply> create(final ApiRequest request) {
        return name(request, 0, 201);
    }

    CompletableFuture<Reply> rename(final ApiRequest request) {
        return name(request, id(request), 200);
    }

    private CompletableFuture<Reply> name(final ApiRequest request, final long id, final int status) {
        final CommandOrigin origin = request.origin(Access.TRADE);
        return core.commands()
                .subAccount(origin, id, FirmRequestParser.name(request.json()))
                .thenCompose(receipt -> changed(receipt.id(), status, receipt));
    }

    /**
     * Sets a sub-account's limits. The cluster cannot verify that the caller is its master, so this is the only check.
     */
    CompletableFuture<Reply> limits(final ApiRequest request) {
        final CommandOrigin origin = request.origin(Access.TRADE);
        final long id = id(request);
        final FirmRequestParser.Limits limits = FirmRequestParser.limits(request.json(), core.instruments());
        return asMaster(origin.caller(), 0, master -> managed(master, origin.caller(), id)
                        .limitsToRepeat(limits.instrumentId()))
                .thenApply(present -> present.map(limits::completedBy).orElse(limits))
                .thenCompose(change -> core.commands().limits(origin, id, change))
                .thenCompose(receipt -> changed(id, 200, receipt));
    }

    private static AccountFacts managed(final AccountFacts master, final Caller caller, final long id) {
        if (master.firm().isLimited(caller.apiKeyId())) {
            throw RejectTable.ofManagement(RejectReason.SPENDING_LIMIT).exception();
        }
        return master.firm().subAccount(id);
    }

    /** Builds the response to a committed change, which must succeed even if the read model lags. */
    private CompletableFuture<Reply> changed(final long id, final int status, final Receipt receipt) {
        return core.account(id, receipt.sequence(), this::toJson)
                .exceptionally(failure -> Json.ofAccount(id))
                .thenApply(json -> new Reply(status, json.put("sequence", receipt.sequence()), receipt.replayed(), 0));
    }

    CompletableFuture<Reply> transfer(final ApiRequest request) {
        final CommandOrigin origin = core.commands().withFixedDeadline(request.origin(Access.TRADE));
        final FirmRequestParser.Transfer wanted = FirmRequestParser.transfer(request.json());
        if (!request.hasIdempotencyKey()) {
            return send(origin, wanted);
        }
        return core.earlierPayments().transfer(origin, wanted).thenCompose(earlier -> earlier.map(
                        first -> CompletableFuture.completedFuture(transferred(first, true)))
                .orElseGet(() -> send(origin, wanted)));
    }

    private CompletableFuture<Reply> send(final CommandOrigin origin, final FirmRequestParser.Transfer wanted) {
        return core.readModel()
                .asset(origin.account(), wanted.asset(), core.readWait())
                .thenCompose(assetId -> core.commands().transfer(origin, assetId, wanted))
                .exceptionallyCompose(failure -> Failures.hasCode(failure, RejectReason.ACCOUNT_BLOCKED.name())
                        ? nameBlocked(origin.account(), wanted)
                        : CompletableFuture.failedFuture(failure))
                .thenApply(receipt -> {
                    final TransferRow done = new TransferRow(
                            receipt.firstSequence(),
                            wanted.from(),
                            wanted.to(),
                            wanted.asset(),
                            wanted.amount(),
                            receipt.timeNs());
                    return transferred(done, receipt.replayed());
                });
    }

    /** A transfer's id is the sequence of its debit, and its credit is the next event. */
    private static Reply transferred(final TransferRow transfer, final boolean isReplayed) {
        return new Reply(201, transfer.toJson().put("sequence", transfer.id() + 1), isReplayed, 0);
    }

    /**
     * Fails with an error that identifies the blocked account of a transfer, because the cluster's reject does not say
     * which account it is.
     */
    private CompletableFuture<Receipt> nameBlocked(final long master, final FirmRequestParser.Transfer transfer) {
        return core.readModel()
                .journalEnd()
                .thenCompose(end -> core.account(
                        master, end, account -> account.firm().firstBlocked(master, transfer.from(), transfer.to())))
                .exceptionally(failure -> OptionalLong.empty())
                .thenApply(blocked -> {
                    final String which =
                            blocked.isPresent() ? "account " + blocked.getAsLong() : "an account of this transfer";
                    throw new ApiException(
                            403,
                            RejectReason.ACCOUNT_BLOCKED.name(),
                            which + " is blocked: ask the exchange's operator to unblock it");
                });
    }

    CompletableFuture<Reply> transfers(final ApiRequest request) {
        final Span span = SpanParameters.of(request, DEFAULT_ROWS, TradingHistory.MAX_ROWS);
        final Caller caller = request.reader();
        final long minSequence = request.minSequence();
        return asMaster(caller, minSequence, AccountFacts::id)
                .thenCompose(master -> core.ledger().transfers(master, span, minSequence))
                .thenApply(page -> SpanParameters.reply(
                        Json.ofAccount(caller.account()),
                        "transfers",
                        span,
                        page,
                        TransferRow::id,
                        TransferRow::toJson));
    }

    private <T> CompletableFuture<T> asMaster(
            final Caller caller, final long minSequence, final Function<AccountFacts, T> query) {
        return core.account(caller.account(), minSequence, account -> query.apply(account.requireMaster()));
    }

    private static long id(final ApiRequest request) {
        return request.idInPath("id", "INVALID_PARAMETER", "a sub-account's id");
    }

    private ObjectNode toJson(final AccountFacts sub) {
        final ObjectNode json = Json.ofAccount(sub.id())
                .put("name", sub.firm().name())
                .put("status", OrderRecord.name(sub.status()))
                .put("open_orders", sub.openOrderCount());
        json.set("balances", Json.array(sub.balances(), Balance::toJson));
        return json.set("limits", AccountEndpoints.limits(core, sub));
    }
}
