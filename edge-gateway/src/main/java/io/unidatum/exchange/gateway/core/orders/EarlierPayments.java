package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.history.KeyedPayments;
import io.unidatum.exchange.gateway.core.history.TransferRow;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Finds the withdrawal or transfer that an earlier request with the same Idempotency-Key has made. Thread safe.
 *
 * <p>The cluster remembers a request id only for the retry period, and the ledger remembers it for good. Together they
 * leave no gap. The lookup sees every attempt that was executed before it asked for the journal's end. An attempt that
 * is executed after that is remembered by the cluster for at least 25 s. The caller has {@linkplain
 * AccountCommands#withFixedDeadline fixed its deadline} before the lookup, at most 20 s ahead, so its command either
 * meets that memory or expires.
 *
 * <p>A lookup fails with REQUEST_ID_REUSED if the key was used for other terms, and with a 503 if it cannot be made.
 *
 * @param history null if PostgreSQL is not configured.
 * @param readWait the maximum time for each of the read model and the ledger to catch up.
 */
public record EarlierPayments(ReadModel readModel, History history, Duration readWait) {
    private static final String UNAVAILABLE = "HISTORY_UNAVAILABLE";

    /** Completes with the first outcome of a transfer, or empty if the key is unused. */
    public CompletableFuture<Optional<TransferRow>> transfer(
            final CommandOrigin origin, final FirmRequestParser.Transfer wanted) {
        return query(origin, connection -> KeyedPayments.read(connection, origin.account(), requestId(origin)))
                .thenApply(used -> first(
                        used,
                        used.transfers(),
                        row -> wanted.equals(
                                new FirmRequestParser.Transfer(row.from(), row.to(), row.asset(), row.amount()))));
    }

    /**
     * Completes with the outcome of a withdrawal, or empty if the key is unused. Fails with OUTCOME_UNKNOWN if the
     * request may repeat a payment whose key a restore has lost.
     */
    public CompletableFuture<Optional<KeyedPayments.Withdrawal>> withdrawal(
            final CommandOrigin origin, final WithdrawalForm form, final AssetNetworks networks) {
        final WithdrawalTerms terms = new WithdrawalTerms(form, networks);
        return query(origin, connection -> {
            final KeyedPayments used = KeyedPayments.read(connection, origin.account(), requestId(origin));
            if (used.isEmpty()
                    && KeyedPayments.lostWithoutKey(connection, origin.account(), form.asset(), form.amount()).stream()
                            .anyMatch(address -> address.isEmpty() || terms.hasAddress(address))) {
                throw outcomeUnknown();
            }
            return first(used, used.withdrawals(), terms::areThoseOf);
        });
    }

    /** Runs a query once the ledger has every withdrawal and transfer that the account has made so far. */
    private <T> CompletableFuture<T> query(final CommandOrigin origin, final History.SqlQuery<T> query) {
        if (history == null) {
            return CompletableFuture.failedFuture(cannotLookUp("this gateway has no PostgreSQL"));
        }
        final long account = origin.account();
        return readModel
                .journalEnd()
                .thenCompose(
                        end -> readModel.query(account, end, readWait, view -> ReadModel.requireAccount(view, account)
                                .fundsSequence()))
                .thenCompose(sequence -> history.lookUp(account, new History.Need(sequence, readWait), query))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Failures.hasCode(failure, UNAVAILABLE)
                                ? cannotLookUp("the ledger is behind or unavailable")
                                : Failures.cause(failure)));
    }

    private static <T> Optional<T> first(
            final KeyedPayments used, final List<T> ofThisKind, final Predicate<T> hasSameTerms) {
        final Optional<T> first = ofThisKind.stream().filter(hasSameTerms).findFirst();
        if (first.isEmpty() && !used.isEmpty()) {
            throw RejectTable.of(RejectReason.REQUEST_ID_REUSED).exception();
        }
        return first;
    }

    private static UUID requestId(final CommandOrigin origin) {
        return new UUID(origin.requestId().high(), origin.requestId().low());
    }

    private static ApiException cannotLookUp(final String reason) {
        return ApiError.unavailable(
                UNAVAILABLE,
                "this Idempotency-Key cannot be looked up, because " + reason
                        + ". This attempt has moved nothing: send it again later with the same key");
    }

    private static ApiException outcomeUnknown() {
        return ApiError.conflict(
                "OUTCOME_UNKNOWN",
                "a withdrawal of this amount may have been paid before the exchange was restored from a backup, and its"
                        + " Idempotency-Key is lost. This attempt has moved nothing. Check whether the recipient has"
                        + " the money; to make a new withdrawal, change the amount");
    }
}
