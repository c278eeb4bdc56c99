/**
 * The replicated side of the event journal. {@link io.unidatum.exchange.engine.journal.JournalFramer} numbers events
 * and packs them into frames, and {@link io.unidatum.exchange.engine.journal.JournalRetention} decides which frames
 * must be kept. The node does the recording.
 */
package io.unidatum.exchange.engine.journal;
