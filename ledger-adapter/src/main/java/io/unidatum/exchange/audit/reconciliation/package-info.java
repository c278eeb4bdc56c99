/**
 * Verifies that the state machine, the ledger and the chains agree to the base unit. Start with
 * {@link io.unidatum.exchange.audit.reconciliation.Reconciler}, which writes nothing except its checkpoints.
 */
package io.unidatum.exchange.audit.reconciliation;
