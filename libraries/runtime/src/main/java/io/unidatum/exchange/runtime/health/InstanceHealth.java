package io.unidatum.exchange.runtime.health;

/** The fields by which the instances of a journal consumer are compared. */
public interface InstanceHealth {
    /** The role, such as {@code ACTIVE} or {@code STANDBY}. */
    String role();

    /** The sequence of the last event processed; null if it is not reported. */
    Long sequence();

    default boolean isActive() {
        return "ACTIVE".equals(role());
    }
}
