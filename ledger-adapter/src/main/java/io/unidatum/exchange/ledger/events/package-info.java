/** Translates the journal's events into rows. Start with {@code EventTranslator}. */
package io.unidatum.exchange.ledger.events;
