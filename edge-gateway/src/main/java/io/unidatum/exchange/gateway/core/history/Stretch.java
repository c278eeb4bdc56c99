package io.unidatum.exchange.gateway.core.history;

/** An account's entries between two checkpoints. Immutable. */
record Stretch(long account, Checkpoint after, Checkpoint through) {}
