package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends the commands of one connection in the order in which their requests arrived, although some must first wait for
 * a body or a lookup. The requests themselves run concurrently, each with a {@link Turn}.
 *
 * <p>No command waits longer than its patience. It then passes over the requests before it that are not ready, and
 * these never send a command. Thread safe; futures are completed outside the lock.
 */
public final class CommandSequence {
    /** The requests that may still send a command, oldest first. */
    private final Set<Turn> sending = new LinkedHashSet<>();

    /** The requests that have no response yet, oldest first. */
    private final Set<Turn> unanswered = new LinkedHashSet<>();

    /** The request that sent the latest command. It can send another without changing the order. */
    private Turn lastSender;

    /**
     * Appends a request, whose turn the caller must {@linkplain Turn#close close}.
     *
     * @param patience how long from now the request waits for earlier ones.
     */
    public synchronized Turn nextTurn(final Duration patience) {
        final Turn turn = new Turn(this, patience.toNanos());
        sending.add(turn);
        unanswered.add(turn);
        return turn;
    }

    /** One request's place in the order of its connection. Thread safe. */
    public static final class Turn {
        /** The turn of a request that is not ordered against others. It never waits. */
        public static final Turn NONE = new Turn(null, 0);

        private final CommandSequence sequence;
        private final long arrivalNs = System.nanoTime();
        private final long patienceNs;

        // Guarded by the sequence's lock.
        private boolean isHeld;
        private Waiting<?> waiting;
        private CompletableFuture<Boolean> earlierAnswered;

        private Turn(final CommandSequence sequence, final long patienceNs) {
            this.sequence = sequence;
            this.patienceNs = patienceNs;
        }

        /** Keeps the turn after a command, for a request that may need another one depending on the outcome. */
        public void hold() {
            if (this != NONE) {
                synchronized (sequence) {
                    isHeld = true;
                }
            }
        }

        /** Declares that the request sends no further command. */
        public void release() {
            if (this != NONE) {
                sequence.release(this);
            }
        }

        /** Declares that the request is being answered. A command that is still waiting is never sent. */
        public void close() {
            if (this != NONE) {
                sequence.close(this);
            }
        }

        /**
         * Completes with true once all earlier requests have been answered, so that the read model shows their effects.
         * It completes with false after two thirds of the patience, which leaves time for a lookup before a later
         * command passes this request over.
         */
        public CompletableFuture<Boolean> awaitEarlier() {
            return this == NONE ? CompletableFuture.completedFuture(true) : sequence.awaitEarlier(this);
        }

        /** Runs a lookup that must see the effects of earlier requests. Fails if they are not answered in time. */
        public <T> CompletableFuture<T> afterEarlier(final Supplier<CompletableFuture<T>> lookup) {
            return awaitEarlier().thenCompose(areAnswered -> {
                if (!areAnswered) {
                    throw earlierInFlight();
                }
                return lookup.get();
            });
        }

        /**
         * As {@link #afterEarlier}, for the lookup of what to cancel. If earlier requests are not answered in time, it
         * still runs, and only its failure is put down to them.
         */
        public <T> CompletableFuture<T> preferablyAfterEarlier(final Supplier<CompletableFuture<T>> lookup) {
            return awaitEarlier()
                    .thenCompose(areAnswered -> areAnswered
                            ? lookup.get()
                            : lookup.get().exceptionally(failure -> {
                                throw earlierInFlight();
                            }));
        }

        /**
         * Sends a command at once, or on another thread when earlier requests have sent theirs. Unless the turn is
         * held, later requests may then send theirs, after which another command of this one is refused.
         *
         * @param command runs under the sequence's lock, so it must only hand the command over.
         */
        <T> CompletableFuture<T> send(final Supplier<CompletableFuture<T>> command) {
            return this == NONE ? command.get() : sequence.send(this, command);
        }

        private long leftNs(final long limitNs) {
            return arrivalNs + limitNs - System.nanoTime();
        }
    }

    /** A command, and the future that receives its pending outcome when it has been sent. */
    private record Waiting<T>(Supplier<CompletableFuture<T>> command, CompletableFuture<CompletableFuture<T>> sent) {
        /** Sends the command, and returns the notification of its request. */
        Runnable send() {
            final CompletableFuture<T> outcome = Failures.attempt(command);
            return () -> sent.complete(outcome);
        }
    }

    private <T> CompletableFuture<T> send(final Turn turn, final Supplier<CompletableFuture<T>> command) {
        final Waiting<T> waiting = new Waiting<>(command, new CompletableFuture<>());
        synchronized (this) {
            if (!sending.contains(turn)) {
                return turn == lastSender ? Failures.attempt(command) : passedOver();
            }
            turn.waiting = waiting;
        }
        advance(null);
        if (!waiting.sent().isDone()) {
            waiting.sent()
                    .thenApply(outcome -> false)
                    .completeOnTimeout(true, turn.leftNs(turn.patienceNs), TimeUnit.NANOSECONDS)
                    .thenAccept(isOverdue -> {
                        if (isOverdue) {
                            advance(turn);
                        }
                    });
        }
        return waiting.sent().thenCompose(Function.identity());
    }

    /** Sends the commands whose turn has come. All turns before {@code overdue} end, unless it is null. */
    private void advance(final Turn overdue) {
        final List<Runnable> notifications = new ArrayList<>();
        synchronized (this) {
            while (!sending.isEmpty()) {
                final Turn first = sending.iterator().next();
                final boolean hasCommand = first.waiting != null;
                if (hasCommand) {
                    notifications.add(first.waiting.send());
                    lastSender = first;
                    first.waiting = null;
                }
                final boolean isPassedOver = overdue != null && overdue.waiting != null;
                if (!isPassedOver && (!hasCommand || first.isHeld)) {
                    break;
                }
                sending.remove(first);
            }
        }
        notifications.forEach(Runnable::run);
    }

    private void release(final Turn turn) {
        final Waiting<?> dropped;
        synchronized (this) {
            if (turn == lastSender) {
                lastSender = null;
            }
            if (!sending.remove(turn)) {
                return;
            }
            dropped = turn.waiting;
            turn.waiting = null;
        }
        advance(null);
        if (dropped != null) {
            dropped.sent().complete(passedOver());
        }
    }

    private void close(final Turn turn) {
        release(turn);
        final CompletableFuture<Boolean> next;
        synchronized (this) {
            unanswered.remove(turn);
            next = unanswered.isEmpty() ? null : unanswered.iterator().next().earlierAnswered;
        }
        if (next != null) {
            next.complete(true);
        }
    }

    private synchronized CompletableFuture<Boolean> awaitEarlier(final Turn turn) {
        if (!unanswered.contains(turn) || unanswered.iterator().next() == turn) {
            return CompletableFuture.completedFuture(true);
        }
        if (turn.earlierAnswered == null) {
            turn.earlierAnswered = new CompletableFuture<Boolean>()
                    .completeOnTimeout(false, turn.leftNs(turn.patienceNs / 3 * 2), TimeUnit.NANOSECONDS);
        }
        return turn.earlierAnswered;
    }

    private static RuntimeException earlierInFlight() {
        return ApiError.unavailable(
                "OVERLOADED",
                "earlier requests on this connection are still in flight and this one was not sent: send it again");
    }

    private static <T> CompletableFuture<T> passedOver() {
        return CompletableFuture.failedFuture(ApiError.unavailable(
                "OVERLOADED",
                "later requests on this connection have passed this one over, and it was not sent: send it again"));
    }
}
