package io.unidatum.exchange.simulation;

/** Stands in the way of some packets or messages until it is lifted. */
public interface Obstacle {
    /** Idempotent. */
    void lift();
}
