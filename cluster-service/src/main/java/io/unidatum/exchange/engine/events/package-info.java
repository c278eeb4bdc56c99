/**
 * Encodes events directly into the journal's current frame, with one class for each subject. Start with
 * {@link io.unidatum.exchange.engine.events.OrderEvents}.
 */
package io.unidatum.exchange.engine.events;
