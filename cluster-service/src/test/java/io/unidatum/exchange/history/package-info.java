/**
 * Runs the engine fixture's random steps on the real state machine, for testing the readers of the journal. This
 * package generates no commands of its own, apart from a few fixed ones.
 *
 * <p>Start with {@link io.unidatum.exchange.history.RandomHistory}.
 */
package io.unidatum.exchange.history;
