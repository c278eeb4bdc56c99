package io.unidatum.exchange.drills.linearizability;

import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.Outcome;
import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.drills.history.RefusalKind;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.drills.journal.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts one account's history into entries for the linearizability search. */
final class AccountEntries {
    private static final int[] NONE = {};

    private final long account;
    private final List<Entry<AccountStep>> entries = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final Map<Long, Integer> numbers = new HashMap<>();
    private final Map<String, List<Integer>> byName = new HashMap<>();
    private final List<Operation> operations = new ArrayList<>();
    private final VisibleSteps visible = new VisibleSteps();
    private int lastForced = -1;

    AccountEntries(final long account) {
        this.account = account;
    }

    long account() {
        return account;
    }

    List<Entry<AccountStep>> entries() {
        return entries;
    }

    /** Returns a readable description of an entry. */
    String name(final int index) {
        return names.get(index);
    }

    int orders() {
        return numbers.size();
    }

    /** Returns an order's index within this search, assigning one on first use. */
    int number(final long orderId) {
        return numbers.computeIfAbsent(orderId, id -> numbers.size());
    }

    /** Registers an order under its client order id, if it has one. */
    void named(final long orderId, final String clientOrderId) {
        if (!clientOrderId.isEmpty()) {
            final List<Integer> orders = byName.computeIfAbsent(clientOrderId, name -> new ArrayList<>());
            if (!orders.contains(number(orderId))) {
                orders.add(number(orderId));
            }
        }
    }

    /** Collects an operation, which {@link #finish} later adds to the search. */
    void add(final Operation operation, final Effect effect) {
        operations.add(operation);
        final SeenOrder seen = seen(operation, effect);
        if (operation.kind() == Kind.NEW && seen != null) {
            named(seen.orderId(), operation.request().clientOrderId());
        }
    }

    /** Adds a step caused by another command or by a timer. Such steps must keep their journal order. */
    void force(final AccountStep step, final Operation cause, final long sequence, final String name) {
        final long callNs = cause == null ? Long.MIN_VALUE : cause.invokedNs();
        final long returnNs = cause == null ? Long.MAX_VALUE : cause.completedNs();
        final int[] after = lastForced < 0 ? NONE : new int[] {lastForced};
        lastForced = entries.size();
        visible.written(entries.size(), callNs, returnNs, sequence);
        entries.add(new Entry<>(step, callNs, returnNs, true, after));
        names.add(name);
    }

    /** Creates the entries for the collected operations. Call once all orders and client order ids are known. */
    void finish(final Map<Long, Effect> effects) {
        final List<Operation> reads = new ArrayList<>();
        for (final Operation operation : operations) {
            if (operation.kind().isRead()) {
                if (operation.isOk() && operation.kind() != Kind.READ_BALANCE) {
                    reads.add(operation);
                }
                continue;
            }
            final Effect effect = effects.get(operation.id());
            final AccountStep step = step(operation, seen(operation, effect));
            if (step == null) {
                continue;
            }
            if (!step.isRead()) {
                visible.written(
                        entries.size(),
                        operation,
                        operation.isOk() ? operation.response().sequence() : effect.lastSequence());
            }
            entries.add(Entry.answered(step, operation.invokedNs(), operation.completedNs()));
            names.add(operation.describe());
        }
        final int first = entries.size();
        for (final Operation read : reads) {
            visible.read(entries.size() - first, read);
            entries.add(null);
            names.add(read.describe());
        }
        for (int i = 0; i < reads.size(); i++) {
            final VisibleSteps.Bound bound = visible.bound(i, first);
            entries.set(
                    first + i,
                    new Entry<>(look(reads.get(i)), bound.callNs(), reads.get(i).completedNs(), true, bound.after()));
        }
    }

    private static SeenOrder seen(final Operation operation, final Effect effect) {
        if (operation.isAcknowledgedWrite()) {
            return operation.response().order();
        }
        return operation.outcome() == Outcome.UNKNOWN && effect != null ? effect.order() : null;
    }

    private AccountStep step(final Operation operation, final SeenOrder seen) {
        final RecordedRequest request = operation.request();
        if (seen != null) {
            final int order = number(seen.orderId());
            return switch (operation.kind()) {
                case NEW -> new AccountStep.Placed(order, request.quantity(), seen, others(request, order));
                case CANCEL -> new AccountStep.Cancelled(order, seen);
                default -> new AccountStep.Amended(order, request.quantity(), seen);
            };
        }
        if (operation.outcome() != Outcome.FAILED) {
            return null;
        }
        return switch (RefusalKind.of(operation.code())) {
            case ORDER_NOT_OPEN -> new AccountStep.NotOpen(targets(request));
            case CLIENT_ORDER_ID_IN_USE -> new AccountStep.NameInUse(named(request));
            case BELOW_FILLED ->
                request.orderId() == 0
                        ? null
                        : new AccountStep.BelowFilled(number(request.orderId()), request.quantity());
            case OTHER -> null;
        };
    }

    private AccountStep look(final Operation read) {
        final List<SeenOrder> seen = read.response().orders();
        if (read.kind() == Kind.READ_ORDER) {
            return new AccountStep.SawOrder(number(read.request().orderId()), seen.isEmpty() ? null : seen.get(0));
        }
        return new AccountStep.SawOpenOrders(
                seen.stream().mapToInt(order -> number(order.orderId())).toArray(),
                seen,
                read.response().truncated());
    }

    private int[] targets(final RecordedRequest request) {
        return request.orderId() == 0 ? named(request) : new int[] {number(request.orderId())};
    }

    private int[] named(final RecordedRequest request) {
        return byName.getOrDefault(request.clientOrderId(), List.of()).stream()
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private int[] others(final RecordedRequest request, final int order) {
        return byName.getOrDefault(request.clientOrderId(), List.of()).stream()
                .mapToInt(Integer::intValue)
                .filter(other -> other != order)
                .toArray();
    }
}
