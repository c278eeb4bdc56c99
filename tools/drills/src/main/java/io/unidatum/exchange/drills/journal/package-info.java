/**
 * Parses the output of {@code exchange journal dump}, and derives the orders and balances at any sequence.
 *
 * <p>Start with {@link io.unidatum.exchange.drills.journal.Journal};
 * {@link io.unidatum.exchange.drills.journal.JournalReplay} applies its events.
 */
package io.unidatum.exchange.drills.journal;
