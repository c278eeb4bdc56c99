/**
 * Random histories from the real state machine, for testing the readers of the journal.
 *
 * <p>Start with {@link io.unidatum.exchange.history.RandomHistory}.
 */
package io.unidatum.exchange.history;
