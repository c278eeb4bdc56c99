/**
 * Reads the exchange's state and events from the members' archives. Start with
 * {@link io.unidatum.exchange.client.journal.StateFollower}, which loads the newest snapshot and then follows the event
 * journal. A consumer that stores its own position uses {@link io.unidatum.exchange.client.journal.JournalReader},
 * which reads from a given point across node failures.
 *
 * <p>Uses Aeron's client and archive client, and the codecs.
 */
package io.unidatum.exchange.client.journal;
