/**
 * Checks that the exchange holds what it owes. {@code reconciliation} compares the state machine, the ledger and the
 * chains, and {@code proof} publishes the proof of reserves.
 *
 * <p>May use {@code ledger}, {@code custody} and {@code decoin}, none of which may use this package.
 */
package io.unidatum.exchange.audit;
