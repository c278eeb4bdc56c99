/**
 * Measures what it costs to write the journal to PostgreSQL: {@code bench NAME=ledger}. {@code LedgerBenchmark} starts
 * each build's {@code MeasuredLedgerProgram}, and {@code FlowRun} takes the figures of one flow.
 */
package io.unidatum.exchange.benchmarks.ledger;
