package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.client.BalancesPage;

/** The state machine's balances, page by page. Implementations must be thread safe. */
@FunctionalInterface
public interface BalanceSource {
    /**
     * Requests a page of balances.
     *
     * @param cursor the lowest account id to include.
     * @throws RuntimeException if the cluster does not respond.
     */
    BalancesPage page(long cursor);
}
