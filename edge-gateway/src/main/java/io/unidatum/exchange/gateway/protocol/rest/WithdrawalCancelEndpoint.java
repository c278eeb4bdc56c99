package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.FundFacts;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.protocol.ledger.AccountLedger;
import io.unidatum.exchange.gateway.protocol.ledger.KnownNetworks;
import io.unidatum.exchange.gateway.protocol.ledger.LedgerClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The REST endpoint that cancels a withdrawal. Thread safe.
 *
 * <p>The cluster only records the request, and the withdrawal's payer decides on it. Only the ledger adapter knows
 * whether a payment is signed, but a cancel never depends on its response. While the adapter is down, the request must
 * reach the journal, which the adapter reads before it pays again.
 */
final class WithdrawalCancelEndpoint {
    private static final String UNKNOWN = "UNKNOWN_WITHDRAWAL";
    private static final String CANCEL_REQUESTED = "cancel_requested";
    private static final String AWAITS_PAYER = "waiting for the payer to confirm that it is unpaid";
    private static final long LEDGER_WAIT_MS = 500;
    private static final long ENDING_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final Executor NEXT_POLL =
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    private final Core core;
    private final AccountLedger ledger;
    private final KnownNetworks networks;

    WithdrawalCancelEndpoint(final Core core, final LedgerClient client, final KnownNetworks networks) {
        this.core = core;
        this.ledger = new AccountLedger(client, core.readModel(), core.readWait());
        this.networks = networks;
    }

    CompletableFuture<Reply> cancel(final ApiRequest request) {
        final CommandOrigin origin = request.origin(Access.CANCEL_WITHDRAWAL);
        final long id = request.idInPath("id", "INVALID_WITHDRAWAL_ID", "a withdrawal id");
        final long account = origin.account();
        return requireSupport(account)
                .thenCompose(supported -> fromLedgerIfPrompt(account, id))
                .thenCompose(known -> {
                    if (known != null && (isDecided(known) || awaitsPayer(known))) {
                        return CompletableFuture.completedFuture(known);
                    }
                    return core.commands()
                            .cancelWithdrawal(origin, id)
                            .thenCompose(receipt -> awaitPayer(account, id))
                            .exceptionallyCompose(failure -> Failures.hasCode(failure, UNKNOWN)
                                    ? findEnded(account, id)
                                    : CompletableFuture.failedFuture(failure));
                })
                .thenApply(WithdrawalCancelEndpoint::reply);
    }

    /** A gateway that is still starting does not know the version. The query waits until it does. */
    private CompletableFuture<Void> requireSupport(final long account) {
        if (core.readModel().hasSafeguards()) {
            return CompletableFuture.completedFuture(null);
        }
        return FundFacts.requireCancels(core.readModel(), account, core.readWait());
    }

    /** Returns the withdrawal once its payer has decided, or as it stands when waiting longer is of no use. */
    private CompletableFuture<ObjectNode> awaitPayer(final long account, final long id) {
        final long deadlineNs = System.nanoTime() + ENDING_WAIT_NS;
        return fromLedgerIfPrompt(account, id)
                .thenCompose(known -> known != null && (isDecided(known) || awaitsPayer(known))
                        ? CompletableFuture.completedFuture(known)
                        : awaitEnding(account, id, deadlineNs));
    }

    private CompletableFuture<ObjectNode> awaitEnding(final long account, final long id, final long deadlineNs) {
        return fromReadModel(account, id, 0).thenCompose(withdrawal -> {
            if (withdrawal == null) {
                return fromLedger(account, id);
            }
            if (isDecided(withdrawal)) {
                return CompletableFuture.completedFuture(withdrawal);
            }
            if (System.nanoTime() - deadlineNs >= 0) {
                return fromLedgerIfPrompt(account, id).thenApply(known -> known == null ? withdrawal : known);
            }
            return CompletableFuture.completedFuture(null)
                    .thenComposeAsync(waited -> awaitEnding(account, id, deadlineNs), NEXT_POLL);
        });
    }

    /** Looks up a withdrawal that the cluster does not have. The read model keeps only those that ended recently. */
    private CompletableFuture<ObjectNode> findEnded(final long account, final long id) {
        return core.readModel()
                .journalEnd()
                .thenCompose(end -> fromReadModel(account, id, end))
                .thenCompose(
                        ended -> ended == null ? fromLedger(account, id) : CompletableFuture.completedFuture(ended));
    }

    private CompletableFuture<ObjectNode> fromReadModel(final long account, final long id, final long minSequence) {
        return core.account(account, minSequence, facts -> facts.withdrawal(id, networks.now()));
    }

    /** Completes with null for an unknown id too, because this gateway may lag behind the one that took the request. */
    private CompletableFuture<ObjectNode> fromLedgerIfPrompt(final long account, final long id) {
        return fromLedger(account, id)
                .exceptionally(failure -> null)
                .completeOnTimeout(null, LEDGER_WAIT_MS, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<ObjectNode> fromLedger(final long account, final long id) {
        return ledger.withdrawal(account, 0, id);
    }

    /** Whether the withdrawal has ended, or its payment can no longer be stopped. */
    private static boolean isDecided(final ObjectNode withdrawal) {
        return !withdrawal.path("status").asText().equals("pending")
                || withdrawal.path("signed").asBoolean();
    }

    private static boolean awaitsPayer(final ObjectNode withdrawal) {
        return withdrawal.path(CANCEL_REQUESTED).asBoolean()
                && withdrawal.path("reason").asText().equals(AWAITS_PAYER);
    }

    private static Reply reply(final ObjectNode withdrawal) {
        if (!isDecided(withdrawal)) {
            return new Reply(202, withdrawal.put(CANCEL_REQUESTED, true), false, 0);
        }
        final String status = withdrawal.path("status").asText();
        if (status.equals("failed")) {
            return Reply.ok(withdrawal);
        }
        throw new ApiException(
                409,
                "WITHDRAWAL_NOT_CANCELLABLE",
                status.equals("completed")
                        ? "this withdrawal has been paid"
                        : "this withdrawal's payment is already signed and cannot be stopped");
    }
}
