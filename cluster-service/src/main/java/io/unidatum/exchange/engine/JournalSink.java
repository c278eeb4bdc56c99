package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.journal.FrameSink;

/** The host's end of the journal. It receives completed frames in order, on the state machine's thread. */
@FunctionalInterface
public interface JournalSink extends FrameSink {}
