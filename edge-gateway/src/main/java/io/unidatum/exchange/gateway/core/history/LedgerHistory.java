package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Queries the history of account balances. The guarantees of {@link TradingHistory} apply. */
public interface LedgerHistory {
    /**
     * Returns an account's ledger entries. The entries of one event are never split across pages.
     *
     * @param withSubAccounts whether to include sub-accounts.
     * @param asset null for all.
     */
    CompletableFuture<Page<LedgerEntry>> ledger(
            long account, boolean withSubAccounts, String asset, Span span, long minSequence);

    /** Returns the total of its account and asset after each entry of a page from {@link #ledger}. */
    CompletableFuture<Map<LedgerEntry, Long>> runningBalances(
            long account, boolean withSubAccounts, Page<LedgerEntry> page);

    /** Returns an account's totals before a time. Fails with HISTORY_ARCHIVED if they cannot be exact. */
    CompletableFuture<Totals> totalsBefore(long account, boolean withSubAccounts, long timeNs);

    /**
     * Returns an account's totals at both ends of a period, on one page. Fails like {@link #totalsBefore}.
     *
     * @param asset null for all.
     */
    CompletableFuture<Page<StatementLine>> statement(
            long account, boolean withSubAccounts, String asset, long fromNs, long beforeNs, long minSequence);

    /** Returns the operator's instructions for deposits of an asset, or null if there are none. */
    CompletableFuture<String> depositInstructions(long account, String asset);

    /** Returns the transfers between the accounts of a master's firm. */
    CompletableFuture<Page<TransferRow>> transfers(long master, Span span, long minSequence);

    /** Returns an account's deposits, oldest first. The span bounds {@link FundRow#cursor} and the credit time. */
    CompletableFuture<Page<FundRow>> deposits(long account, boolean withSubAccounts, Span span);

    /** Returns an account's withdrawals, oldest first. The span bounds {@link FundRow#cursor} and the request time. */
    CompletableFuture<Page<FundRow>> withdrawals(long account, Span span);

    /** Returns the sum of an account's withdrawals of an asset since a time, without fees and failed withdrawals. */
    CompletableFuture<Long> withdrawnSince(long account, int assetId, long fromNs);
}
