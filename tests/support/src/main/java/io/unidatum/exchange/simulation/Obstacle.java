package io.unidatum.exchange.simulation;

/** An injected fault that drops or delays packets or messages until it is lifted. */
public interface Obstacle {
    /** Removes the fault. Idempotent. */
    void lift();
}
