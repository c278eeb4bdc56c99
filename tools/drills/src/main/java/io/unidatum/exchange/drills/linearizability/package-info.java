/**
 * Checks linearizability: whether each operation of a history can take effect at one instant between its invocation and
 * completion. It uses the Wing and Gong algorithm with Lowe's memoisation, as Porcupine and Knossos do.
 *
 * <p>{@link io.unidatum.exchange.drills.linearizability.Linearizability} is generic, and
 * {@link io.unidatum.exchange.drills.linearizability.AccountSpecification} models an account. Start with
 * {@link io.unidatum.exchange.drills.linearizability.AccountSearch}.
 */
package io.unidatum.exchange.drills.linearizability;
