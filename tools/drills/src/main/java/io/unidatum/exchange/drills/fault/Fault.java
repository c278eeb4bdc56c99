package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.runtime.verdict.Verdict;

/** A single-use fault that can be injected into a running exchange and then healed. Not thread safe. */
public interface Fault {
    /** Returns a short description of the fault and its target. */
    String description();

    /** Injects the fault. */
    void begin();

    /** Checks the exchange's behaviour while the fault is active. */
    default void check(final Verdict verdict) {}

    /** Checks that the affected component recovered correctly. Called once the exchange is healthy again. */
    default void checkHealed(final Verdict verdict) {}

    /** Removes the fault. Returns once the affected component is running, though not necessarily healthy. */
    void heal();

    /**
     * Returns whether no orders can be accepted during the fault. If so, recovery time is measured from healing rather
     * than from injection.
     */
    default boolean stopsService() {
        return false;
    }

    /**
     * Returns whether enough nodes restart for the cluster to close its gateway sessions. Orders on logical connections
     * without a grace period may then be cancelled.
     */
    default boolean endsSessions() {
        return false;
    }
}
