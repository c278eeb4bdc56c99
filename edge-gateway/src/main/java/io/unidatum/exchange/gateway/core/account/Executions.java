package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Streams the order and funding events of a set of accounts from any position, exactly once and in journal order. Past
 * events are replayed from PostgreSQL before live ones are delivered, so a stream that is catching up stalls while
 * PostgreSQL is unavailable. Thread safe.
 */
public interface Executions {
    /**
     * Subscribes to order and funding events.
     *
     * @param withSubAccounts whether to include current and future sub-accounts.
     * @param afterPosition the {@link AccountChange#position} of the last change that the listener has, or 0 to replay
     *     everything.
     * @param listener called by one thread at a time; must not block.
     * @param hasRoom signals back pressure: the replay pauses while it returns false.
     * @return the subscription, which the caller must close.
     */
    Following followAll(
            Set<Long> accounts,
            boolean withSubAccounts,
            long afterPosition,
            Consumer<AccountChange> listener,
            BooleanSupplier hasRoom);

    /** Creates an implementation backed by an account feed; {@code viewThread} runs tasks on the feed's thread. */
    static Executions of(
            final AccountFeed feed,
            final History history,
            final InstrumentDirectory instruments,
            final Consumer<Runnable> viewThread) {
        final StoredChanges stored = new StoredChanges(history, instruments);
        final Semaphore bufferRoom = new Semaphore(CatchUpBuffer.SHARED_CHANGES);
        return (accounts, withSubAccounts, afterPosition, listener, hasRoom) -> {
            final Follower follower = new Follower(
                    feed,
                    accounts,
                    withSubAccounts,
                    afterPosition,
                    stored,
                    new CatchUpBuffer(bufferRoom),
                    listener,
                    hasRoom);
            viewThread.accept(follower::begin);
            return () -> {
                follower.close();
                viewThread.accept(follower::end);
            };
        };
    }
}
