/**
 * Measures how fast the journal is written to PostgreSQL: {@code bench NAME=ledger}. Helpers that need package-private
 * access are in the ledger adapter's {@code ledger} package.
 */
package io.unidatum.exchange.benchmarks.ledger;
