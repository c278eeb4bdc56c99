package io.unidatum.exchange.engine;

/** The host's end of a snapshot. It receives the messages in order, on the state machine's thread. */
@FunctionalInterface
public interface SnapshotSink extends SnapshotMessageSink {}
