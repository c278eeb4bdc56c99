/**
 * A correctness test of configurable duration: runs random histories through the state machine and its reference model,
 * and compares the results.
 *
 * <p>Start with {@link io.unidatum.exchange.benchmarks.model.ModelProgram}.
 */
package io.unidatum.exchange.benchmarks.model;
