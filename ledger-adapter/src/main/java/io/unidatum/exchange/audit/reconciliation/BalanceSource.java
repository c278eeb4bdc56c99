package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.client.BalancesPage;

/** The state machine's balances, page by page. */
@FunctionalInterface
public interface BalanceSource {
    /**
     * Requests a page of balances.
     *
     * @param cursor 0 for the first page, or else the cursor from the previous page.
     * @throws RuntimeException if the cluster does not respond.
     */
    BalancesPage page(long cursor);
}
