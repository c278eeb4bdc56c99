/**
 * Benchmarks the whole exchange as users start it, with the load generator on the same machine. The baseline is a bare
 * HTTP handler in front of an echo cluster. Start with {@link io.unidatum.exchange.benchmarks.path.PathProgram}.
 * {@link io.unidatum.exchange.benchmarks.path.DurablePathBenchmark} has an earlier build as its baseline instead.
 */
package io.unidatum.exchange.benchmarks.path;
