package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.core.history.ExchangeHistory;
import io.unidatum.exchange.gateway.core.history.LedgerEntry;
import io.unidatum.exchange.gateway.core.history.Page;
import io.unidatum.exchange.gateway.core.history.Totals;
import io.unidatum.exchange.gateway.core.view.Span;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Carries the running balance of a statement from one page of its entries to the next. Serves one download. */
final class RunningTotals {
    private final ExchangeHistory ledger;
    private final long account;
    private final boolean includesFirm;
    private final Map<LedgerEntry, Long> ofPage = new HashMap<>();
    private CompletableFuture<Totals> totals;

    RunningTotals(final ExchangeHistory ledger, final long account, final boolean includesFirm) {
        this.ledger = ledger;
        this.account = account;
        this.includesFirm = includesFirm;
    }

    /** Books the next page of a span that is read oldest first, and then returns the page. */
    CompletableFuture<Page<LedgerEntry>> book(final Span span, final Page<LedgerEntry> page) {
        if (totals == null) {
            totals = ledger.totalsBefore(account, includesFirm, span.fromNs());
        }
        return totals.thenApply(running -> {
            ofPage.clear();
            page.rows().forEach(entry -> ofPage.put(entry, running.book(entry)));
            return page;
        });
    }

    /** Returns the balance after an entry of the latest page. */
    long after(final LedgerEntry entry) {
        return ofPage.get(entry);
    }
}
