/**
 * Verifies that the state machine, the ledger and the chains agree to the base unit. Start with
 * {@link io.unidatum.exchange.audit.reconciliation.Reconciler}, which lists the parts of a run. A part that can be long
 * is a {@code Scan}: it works in bounded slices, and {@code ScanRunner} stores its position between them.
 * {@link io.unidatum.exchange.audit.reconciliation.Reconciliation} schedules the runs in the ledger adapter.
 *
 * <p>The {@code audit} packages may use {@code ledger}, {@code custody} and {@code decoin}, none of which uses them.
 */
package io.unidatum.exchange.audit.reconciliation;
