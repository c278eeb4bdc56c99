package io.unidatum.exchange.gateway.history;

import io.unidatum.exchange.gateway.view.Span;
import java.util.concurrent.CompletableFuture;

/** What has changed accounts' balances; in all else as {@link TradingHistory}. */
public interface LedgerHistory {
    /** Changes of an account's balances; the asset is null for all. Those of one event are on one page. */
    CompletableFuture<Page<LedgerEntry>> ledger(long account, String asset, Span span, long minSequence);

    /** What was credited to an account from outside, oldest first, in a span of {@link FundRow#cursor}s and times. */
    CompletableFuture<Page<FundRow>> deposits(long account, Span span);

    /** An account's withdrawals, oldest first, in a span of {@link FundRow#cursor}s and times of request. */
    CompletableFuture<Page<FundRow>> withdrawals(long account, Span span);
}
