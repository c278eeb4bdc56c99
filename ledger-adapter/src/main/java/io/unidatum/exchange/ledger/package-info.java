/**
 * Writes the journal to PostgreSQL. Every event is applied exactly once, even across crashes.
 *
 * <p>Start reading at {@link io.unidatum.exchange.ledger.LedgerAdapter}, which runs two threads. The follower reads the
 * journal and turns {@code events} into a batch of {@code rows}; the writer commits a batch together with its end
 * position in the journal.
 * While it is behind, two more threads copy rows ahead; see {@code BatchTransactions}.
 * Tables and units: {@code libraries/ledger-schema/schema.sql} and {@code docs/operators/database.md}.
 *
 * <p>The other packages of this process run as companions. Each may use only those before it: {@code ledger},
 * {@code custody}, {@code decoin}, {@code audit}. The package {@code backend} uses only {@code ledger}.
 */
package io.unidatum.exchange.ledger;
