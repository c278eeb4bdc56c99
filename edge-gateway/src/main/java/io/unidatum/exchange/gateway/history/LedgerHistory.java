package io.unidatum.exchange.gateway.history;

import io.unidatum.exchange.gateway.view.Span;
import java.util.concurrent.CompletableFuture;

/** What has changed accounts' balances; in all else as {@link TradingHistory}. */
public interface LedgerHistory {
    /**
     * Changes of an account's balances. Those of one event are on one page.
     *
     * @param withSubAccounts whether those of its sub-accounts are among them.
     * @param asset null for all.
     */
    CompletableFuture<Page<LedgerEntry>> ledger(
            long account, boolean withSubAccounts, String asset, Span span, long minSequence);

    /** Transfers within a master's firm. */
    CompletableFuture<Page<TransferRow>> transfers(long master, Span span, long minSequence);

    /** What was credited to an account from outside, oldest first, in a span of {@link FundRow#cursor}s and times. */
    CompletableFuture<Page<FundRow>> deposits(long account, boolean withSubAccounts, Span span);

    /** An account's withdrawals, oldest first, in a span of {@link FundRow#cursor}s and times of request. */
    CompletableFuture<Page<FundRow>> withdrawals(long account, Span span);
}
