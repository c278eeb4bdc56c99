/** Measures reconciliation, history requests and archiving on a large generated ledger. */
package io.unidatum.exchange.benchmarks.retention;
