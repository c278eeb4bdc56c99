package io.unidatum.exchange.engine.model;

/** A logical connection that is either open, or lost and within its grace period. */
final class ModelConnection {
    final long id;
    long sessionId;
    long clusterSessionId;
    long gracePeriod;
    /** The time at which the connection's orders are cancelled; 0 while it is open. */
    long deadline;

    ModelConnection(final long id) {
        this.id = id;
    }
}
