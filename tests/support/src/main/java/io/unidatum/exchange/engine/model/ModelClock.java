package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Models the scheduled actions, such as order expiry and timers. */
final class ModelClock {
    private record Due(ModelAccount account, ModelConnection connection) {}

    private final ModelExchange exchange;
    private final ModelState state;

    ModelClock(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    /** Runs all due actions, writing their events in separate frames. */
    void run() {
        if (nextDeadline() <= state.time) {
            exchange.beginByItself();
            while (nextDeadline() <= state.time) {
                expire();
                runDeadMen();
                closeConnections();
                changeStates();
                exchange.fees.review();
            }
            exchange.triggers.drain();
            exchange.spending.announce();
        }
    }

    private void expire() {
        Optional<ModelOrder> due = nextExpired();
        for (int count = 1; due.isPresent(); count++) {
            if (exchange.purges.needsPurge(count)) {
                exchange.purges.begin(due.get().instrument);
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

    private void runDeadMen() {
        state.accounts.values().stream()
                .filter(a -> isDue(a.deadManDeadline))
                .sorted(Comparator.comparingLong(a -> a.deadManDeadline))
                .forEach(exchange.accounts::deadManIsDue);
    }

    private void closeConnections() {
        state.accounts.values().stream()
                .flatMap(a -> a.connections.values().stream().map(c -> new Due(a, c)))
                .filter(due -> isDue(due.connection.deadline))
                .sorted(Comparator.comparingLong(due -> due.connection.deadline))
                .toList()
                .forEach(due -> exchange.accounts.close(due.account, due.connection));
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
