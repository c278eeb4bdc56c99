/**
 * Benchmarks the whole state machine with a generated flow of commands. This covers decoding, idempotency, accounts,
 * holds, matching, fees and journal encoding.
 *
 * <p>Start with {@link io.unidatum.exchange.benchmarks.engine.EngineProgram}.
 */
package io.unidatum.exchange.benchmarks.engine;
