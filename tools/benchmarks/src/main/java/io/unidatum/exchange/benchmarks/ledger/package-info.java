/**
 * Measures what it costs to write the journal to PostgreSQL: {@code bench NAME=ledger}. {@code LedgerProgram} starts a
 * {@code MeasuredLedgerProgram} on the jars of each build, and {@code FlowRun} takes the figures of one flow.
 */
package io.unidatum.exchange.benchmarks.ledger;
