package io.unidatum.exchange.gateway.core.account;

/** A subscription to {@link Executions}. Thread safe. */
public interface Following extends AutoCloseable {
    /** Ends the subscription. Events that are already being dispatched may still arrive. */
    @Override
    void close();
}
