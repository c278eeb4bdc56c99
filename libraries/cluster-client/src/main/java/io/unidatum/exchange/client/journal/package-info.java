/**
 * Reads the event journal from the members' archives: {@link io.unidatum.exchange.client.journal.JournalReader} follows
 * it from a given point across node failures, and {@link io.unidatum.exchange.client.journal.StateImage} finds the
 * newest snapshot for readers that have no start point.
 *
 * <p>Uses Aeron's client and archive client, and the codecs.
 */
package io.unidatum.exchange.client.journal;
