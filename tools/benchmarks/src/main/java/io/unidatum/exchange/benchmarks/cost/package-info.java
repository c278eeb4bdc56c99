/** Measures what each command of a customer costs the state machine as shared state grows: {@code bench NAME=cost}. */
package io.unidatum.exchange.benchmarks.cost;
