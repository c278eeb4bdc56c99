package io.unidatum.exchange.simulator.world;

/** An injected fault that lasts until it is lifted. */
public interface Obstacle {
    /** Removes the fault. Idempotent. */
    void lift();
}
