/**
 * Deposits and withdrawals: the internal endpoints for all networks, and a thread for each network in
 * {@code NETWORKS_FILE} that scans blocks, credits deposits and pays withdrawals. Start with
 * {@link io.unidatum.exchange.custody.Custody}.
 *
 * <p>This package uses {@code ledger}. It knows DeCoin only as a {@code DepositRoute}.
 */
package io.unidatum.exchange.custody;
