package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.protocol.EventListener;

/** Turns the events of one subject into rows, and ignores all others. Not thread safe. */
abstract class Translator implements EventListener {
    JournalBatch batch;
    long sequence;
    /** The cluster time of the event, in ns. */
    long time;

    /** Names the batch, the sequence and the time of the event that is passed next. */
    final Translator at(final JournalBatch eventBatch, final long eventSequence, final long eventTime) {
        batch = eventBatch;
        sequence = eventSequence;
        time = eventTime;
        return this;
    }
}
