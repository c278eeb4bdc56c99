/**
 * Doubtful deposits, withdrawals and blocks that are set aside so that they do not block others. Start with
 * {@link io.unidatum.exchange.ledger.held.HeldItems}.
 */
package io.unidatum.exchange.ledger.held;
