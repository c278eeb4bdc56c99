/** The rows of one batch of events, and the SQL that writes them. Start with {@code JournalBatch}. */
package io.unidatum.exchange.ledger.rows;
