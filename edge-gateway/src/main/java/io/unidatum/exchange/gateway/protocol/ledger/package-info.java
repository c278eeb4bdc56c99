/**
 * Queries to the ledger adapter: deposits, withdrawals, deposit addresses, proofs of settlement. Start with
 * {@link io.unidatum.exchange.gateway.protocol.ledger.LedgerClient}.
 */
package io.unidatum.exchange.gateway.protocol.ledger;
