/** Brings the database of any release to the current schema. Start with {@code LedgerMigration}. */
package io.unidatum.exchange.ledger.migration;
