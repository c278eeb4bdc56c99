package io.unidatum.exchange.gateway.account;

import io.unidatum.exchange.gateway.history.History;
import io.unidatum.exchange.gateway.view.InstrumentDirectory;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What happened to the orders and funds of some accounts, each thing exactly once and in the journal's order, from any
 * position on: first from PostgreSQL, then live. While PostgreSQL does not answer, what is stored there waits for it,
 * and what comes after waits too. Thread safe.
 */
public interface Executions {
    /**
     * Tells of orders and funds, and how far that is all there is.
     *
     * @param withSubAccounts whether the accounts' sub-accounts are followed too, those to come included.
     * @param afterPosition the {@link AccountChange#position} of the last change that the listener knows; 0 for all
     *     there ever was.
     * @param listener called by one thread at a time; must not block.
     * @param hasRoom whether the listener can take more: while it cannot, nothing more is read of what is stored.
     * @return to be closed when nobody listens any more.
     */
    Following followAll(
            Set<Long> accounts,
            boolean withSubAccounts,
            long afterPosition,
            Consumer<AccountChange> listener,
            BooleanSupplier hasRoom);

    /** Those of an account feed, whose thread the executor runs tasks on. */
    static Executions of(
            final AccountFeed feed,
            final History history,
            final InstrumentDirectory instruments,
            final Consumer<Runnable> viewThread) {
        final StoredChanges stored = new StoredChanges(history, instruments);
        return (accounts, withSubAccounts, afterPosition, listener, hasRoom) -> {
            final Follower follower =
                    new Follower(feed, accounts, withSubAccounts, afterPosition, stored, listener, hasRoom);
            viewThread.accept(follower::begin);
            return () -> {
                follower.close();
                viewThread.accept(follower::end);
            };
        };
    }
}
