package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.judge.Verdict;

/** Something that goes wrong with a running exchange, once. Used by one thread. */
public interface Fault {
    /** What happens to whom, in a few words for people. */
    String description();

    /** Lets it happen. */
    void begin();

    /** Asks, while it lasts, whether the exchange does as it should meanwhile. */
    default void check(final Verdict verdict) {}

    /** Asks, once it is healed and all is well again, whether what it hit came back as it should. */
    default void checkHealed(final Verdict verdict) {}

    /** Ends it. Returns once what it hit runs again, though it need not be well yet. */
    void heal();

    /**
     * Whether no order can be taken while it lasts: then the service is back a while after it was healed, else a while
     * after it began.
     */
    default boolean stopsService() {
        return false;
    }

    /**
     * Whether all nodes begin anew, or so many that the cluster may end the sessions of its gateways: then orders may
     * be cancelled whose logical connection has no grace period.
     */
    default boolean endsSessions() {
        return false;
    }
}
