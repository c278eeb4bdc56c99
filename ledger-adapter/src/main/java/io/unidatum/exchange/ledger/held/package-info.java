/**
 * Doubtful deposits, withdrawals and blocks that are set aside so that the others can go on. Start with
 * {@link io.unidatum.exchange.ledger.held.HeldItems}.
 */
package io.unidatum.exchange.ledger.held;
