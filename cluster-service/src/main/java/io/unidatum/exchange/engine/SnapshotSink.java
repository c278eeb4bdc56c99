package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.snapshot.SnapshotMessageSink;

/** The host's end of a snapshot. It receives the messages in order, on the state machine's thread. */
@FunctionalInterface
public interface SnapshotSink extends SnapshotMessageSink {}
