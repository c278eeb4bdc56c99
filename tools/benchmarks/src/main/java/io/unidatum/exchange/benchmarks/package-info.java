/**
 * Code shared by all benchmarks: settings, the machine description and result output. Each benchmark has its own
 * package.
 *
 * <p>Start with {@link io.unidatum.exchange.benchmarks.catalogue.Benchmarks}.
 */
package io.unidatum.exchange.benchmarks;
