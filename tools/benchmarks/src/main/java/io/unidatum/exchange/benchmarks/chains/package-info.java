/** Measures how fast the ledger scans blocks from remote nodes: {@code bench NAME=chains}. */
package io.unidatum.exchange.benchmarks.chains;
