/**
 * Benchmarks the whole state machine with a generated flow of commands. This covers decoding, idempotency, accounts,
 * holds, matching, fees and journal encoding.
 *
 * <p>Start with {@link io.unidatum.exchange.benchmarks.engine.EngineBenchmark}. Each build records its flows in an
 * {@link io.unidatum.exchange.benchmarks.engine.OrderCycle}, which a
 * {@link io.unidatum.exchange.benchmarks.engine.Replay} plays.
 */
package io.unidatum.exchange.benchmarks.engine;
