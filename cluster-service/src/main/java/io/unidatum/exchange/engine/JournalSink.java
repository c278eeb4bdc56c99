package io.unidatum.exchange.engine;

/** The host's end of the journal. It receives completed frames in order, on the state machine's thread. */
@FunctionalInterface
public interface JournalSink extends FrameSink {}
