/** How fast the ledger reads blocks from distant nodes: {@code bench NAME=chains}. */
package io.unidatum.exchange.benchmarks.chains;
