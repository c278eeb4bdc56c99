/**
 * The capacity drill. It lives with the benchmarks because it fills the exchange through the cluster client, which the
 * other drills may not use. Start with {@link io.unidatum.exchange.benchmarks.capacity.CapacityProgram}.
 */
package io.unidatum.exchange.benchmarks.capacity;
