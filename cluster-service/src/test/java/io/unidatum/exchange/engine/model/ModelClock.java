package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Models the scheduled actions, such as order expiry and timers. */
final class ModelClock {
    private record Timer(long deadline, Runnable action) {}

    private record Due(ModelAccount account, ModelConnection connection) {}

    private final ModelExchange exchange;
    private final ModelState state;

    ModelClock(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    /** Runs the due actions, writing their events in separate frames. Timers that were due at a time are left over. */
    void run(final long backlogUntil) {
        if (nextDeadline() <= state.time) {
            exchange.beginByItself();
            expire();
            runDeadMen(backlogUntil);
            closeConnections(backlogUntil);
            changeStates();
            exchange.fees.review();
            exchange.triggers.drain();
            exchange.spending.announce();
        }
    }

    private void expire() {
        Optional<ModelOrder> due = nextExpired();
        for (int count = 1; due.isPresent(); count++) {
            if (count > exchange.purges.sliceSize) {
                exchange.purges.begin(due.get().instrument, false);
            } else {
                exchange.matching.cancel(due.get(), CancelReason.EXPIRED);
            }
            due = nextExpired();
        }
    }

    private Optional<ModelOrder> nextExpired() {
        return state.orders(o -> isDue(o.expireTime) && !o.instrument.isPurging)
                .min(Comparator.comparingLong(o -> o.expireTime));
    }

    private void runDeadMen(final long backlogUntil) {
        fire(
                backlogUntil,
                state.accounts.values().stream()
                        .filter(a -> isDue(a.deadManDeadline))
                        .sorted(Comparator.comparingLong(a -> a.deadManDeadline))
                        .map(a -> new Timer(a.deadManDeadline, () -> exchange.accounts.deadManIsDue(a)))
                        .toList());
    }

    private void closeConnections(final long backlogUntil) {
        fire(
                backlogUntil,
                state.accounts.values().stream()
                        .flatMap(a -> a.connections.values().stream().map(c -> new Due(a, c)))
                        .filter(due -> isDue(due.connection.deadline))
                        .sorted(Comparator.comparingLong(due -> due.connection.deadline))
                        .map(due -> new Timer(
                                due.connection.deadline, () -> exchange.accounts.close(due.account, due.connection)))
                        .toList());
    }

    /** Fires due timers in order, and stops after a slice of timers and orders. */
    private void fire(final long backlogUntil, final List<Timer> timers) {
        if (timers.stream().anyMatch(timer -> timer.deadline <= backlogUntil)) {
            return;
        }
        final int open = state.orders.size();
        for (int i = 0; i < timers.size() && i + open - state.orders.size() < exchange.purges.sliceSize; i++) {
            timers.get(i).action.run();
        }
    }

    private void changeStates() {
        state.instruments.values().stream()
                .filter(i -> isDue(i.until))
                .sorted(Comparator.comparingLong(i -> i.until))
                .toList()
                .forEach(exchange.markets::timeIsUp);
    }

    private boolean isDue(final long time) {
        return time != 0 && time <= state.time;
    }

    /** Returns the cluster time of the next scheduled action, or Long.MAX_VALUE if there is none. */
    long nextDeadline() {
        final Stream<LongStream> times = Stream.of(
                state.orders.stream().filter(o -> !o.instrument.isPurging).mapToLong(o -> o.expireTime),
                state.accounts.values().stream().mapToLong(a -> a.deadManDeadline),
                state.accounts.values().stream()
                        .flatMap(a -> a.connections.values().stream())
                        .mapToLong(c -> c.deadline),
                state.instruments.values().stream().mapToLong(i -> i.until),
                exchange.fees.firms.values().stream().mapToLong(f -> f.reviewTime));
        return times.flatMapToLong(t -> t).filter(t -> t != 0).min().orElse(Long.MAX_VALUE);
    }
}
