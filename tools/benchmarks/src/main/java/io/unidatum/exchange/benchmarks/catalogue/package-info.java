/** Lists the benchmarks and runs each in a separate JVM. */
package io.unidatum.exchange.benchmarks.catalogue;
