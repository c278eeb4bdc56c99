package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.core.history.Excerpt;
import io.unidatum.exchange.gateway.core.history.ExchangeHistory;
import io.unidatum.exchange.gateway.core.history.LedgerEntry;
import io.unidatum.exchange.gateway.core.history.Totals;
import io.unidatum.exchange.gateway.core.view.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Carries the running balance of a statement from one page of its entries to the next. Serves one download. */
final class RunningTotals {
    private final ExchangeHistory ledger;
    private final long account;
    private final boolean includesFirm;
    private final Map<LedgerEntry, Long> ofPage = new HashMap<>();
    /** The totals where the next page begins; null if entries have been skipped. */
    private CompletableFuture<Totals> totals;

    RunningTotals(final ExchangeHistory ledger, final long account, final boolean includesFirm) {
        this.ledger = ledger;
        this.account = account;
        this.includesFirm = includesFirm;
    }

    /** Books the next page of a span that is read oldest first, and then returns the page. */
    CompletableFuture<Excerpt<LedgerEntry>> book(final Span span, final Excerpt<LedgerEntry> excerpt) {
        final List<LedgerEntry> entries = excerpt.page().rows();
        if (span.fromId() == 0) {
            totals = ledger.totalsBefore(account, includesFirm, span.fromNs());
        }
        CompletableFuture<Totals> opening = excerpt.isWhole() ? totals : null;
        if (opening == null && !entries.isEmpty()) {
            opening = ledger.totalsBefore(account, includesFirm, entries.get(0));
        }
        totals = excerpt.isWhole() ? opening : null;
        if (opening == null) {
            return CompletableFuture.completedFuture(excerpt);
        }
        return opening.thenApply(running -> {
            ofPage.clear();
            entries.forEach(entry -> ofPage.put(entry, running.book(entry)));
            return excerpt;
        });
    }

    /** Returns the balance after an entry of the latest page. */
    long after(final LedgerEntry entry) {
        return ofPage.get(entry);
    }
}
