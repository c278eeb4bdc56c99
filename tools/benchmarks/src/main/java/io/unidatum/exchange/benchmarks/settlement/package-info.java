/** Measures the time to settle a trade on a DeCoin node: {@code bench NAME=settlement}. */
package io.unidatum.exchange.benchmarks.settlement;
