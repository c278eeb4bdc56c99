package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.Outcome;
import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.drills.history.RecordedResponse;
import io.unidatum.exchange.drills.history.RequestIds;
import io.unidatum.exchange.drills.journal.Journal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates a run of a correct exchange. A sequential model executes each random request at some instant between its
 * invocation and its response, so requests overlap. Gateways lag as far as their guarantees allow.
 */
public final class RandomRun {
    private static final int FIRST_ACCOUNT = 1001;
    private static final long SLOT_NS = 1_000;
    private static final int PENDING_PERCENT = 5;

    private final List<Operation> operations = new ArrayList<>();
    private final Map<String, Long> gatewayReached = new HashMap<>();
    private final Map<Long, List<Operation>> byAccount = new HashMap<>();
    private final Random random;
    private final SmallMarket market;
    private final int accounts;
    private final long overlapNs;
    private long nowNs = 1_000_000;

    public RandomRun(final long seed, final int accounts, final int count, final int overlap) {
        random = new Random(seed);
        this.accounts = accounts;
        overlapNs = overlap * SLOT_NS;
        market = new SmallMarket(FIRST_ACCOUNT, accounts);
        for (int i = 1; i <= count; i++) {
            nowNs += SLOT_NS;
            next(i);
        }
    }

    /** Returns the history as the clients observed it. */
    public List<Operation> operations() {
        return operations;
    }

    public Journal journal() {
        return market.journal();
    }

    private void next(final int id) {
        final long account = FIRST_ACCOUNT + random.nextInt(accounts);
        final String gateway = "gateway-" + random.nextInt(2);
        final String requestId = RequestIds.of(77, id);
        final List<Long> known = market.ordersOf(account);
        final int draw = random.nextInt(100);
        final long orderId = known.isEmpty() ? 0 : known.get(Math.max(0, known.size() - 1 - random.nextInt(6)));
        if (draw < 40 || orderId == 0) {
            final String name = random.nextInt(4) == 0 ? "name-" + random.nextInt(5) : "c-" + id;
            final String force = random.nextInt(5) == 0 ? "IOC" : "GTC";
            final String side = random.nextBoolean() ? "buy" : "sell";
            write(
                    id,
                    account,
                    gateway,
                    RecordedRequest.limit(
                            requestId, name, "DEC/USD", side, force, SmallMarket.PRICE, 1 + random.nextInt(9)));
        } else if (draw < 55) {
            write(id, account, gateway, RecordedRequest.cancel(requestId, orderId));
        } else if (draw < 65) {
            write(id, account, gateway, RecordedRequest.amend(requestId, orderId, 0, 1 + random.nextInt(12)));
        } else {
            read(id, account, gateway, draw, orderId);
        }
    }

    private void write(final int id, final long account, final String gateway, final RecordedRequest request) {
        final long invokedNs = nowNs - random.nextInt((int) overlapNs);
        final long completedNs = nowNs + random.nextInt((int) overlapNs);
        final int fate = random.nextInt(100);
        if (fate < PENDING_PERCENT) {
            add(id, account, gateway, request, invokedNs, Long.MAX_VALUE, Outcome.UNKNOWN, "504 IN_DOUBT", null);
            return;
        }
        if (fate < 2 * PENDING_PERCENT) {
            add(id, account, gateway, request, invokedNs, completedNs, Outcome.FAILED, "503 NO_LEADER", null);
            return;
        }
        final boolean isUnknown = fate < 3 * PENDING_PERCENT;
        final SmallMarket.Result result = market.execute(account, request);
        if (isUnknown) {
            add(id, account, gateway, request, invokedNs, Long.MAX_VALUE, Outcome.UNKNOWN, "timeout", null);
        } else if (result.reject() != null) {
            add(id, account, gateway, request, invokedNs, completedNs, Outcome.FAILED, result.reject(), null);
        } else {
            final RecordedResponse response = RecordedResponse.written(
                    result.firstSequence(), market.lastSequence(), result.order(), result.trades());
            add(id, account, gateway, request, invokedNs, completedNs, Outcome.OK, "", response);
        }
    }

    private void read(final int id, final long account, final String gateway, final int draw, final long orderId) {
        final long invokedNs = nowNs - random.nextInt((int) overlapNs);
        long floor = gatewayReached.getOrDefault(gateway, 0L);
        final List<Long> told = new ArrayList<>();
        for (final Operation earlier : byAccount.getOrDefault(account, List.of())) {
            if (earlier.isOk() && earlier.completedNs() < invokedNs) {
                told.add(earlier.response().sequence());
                if (earlier.gateway().equals(gateway)) {
                    floor = Math.max(floor, earlier.response().sequence());
                }
            }
        }
        final long minSequence = told.isEmpty() || random.nextBoolean() ? 0 : told.get(random.nextInt(told.size()));
        final long view = market.boundary(Math.max(floor, minSequence), random);
        gatewayReached.put(gateway, view);
        final RecordedResponse response;
        final RecordedRequest request;
        if (draw < 75) {
            request = RecordedRequest.readOrder(orderId, minSequence);
            response = market.orderAt(orderId, view);
        } else if (draw < 90) {
            request = RecordedRequest.readOpenOrders(minSequence);
            response = RecordedResponse.orders(view, market.openAt(account, view));
        } else {
            request = RecordedRequest.readBalance(minSequence);
            response = RecordedResponse.balances(view, market.balancesAt(account, view));
        }
        add(
                id,
                account,
                gateway,
                request,
                invokedNs,
                nowNs + random.nextInt((int) overlapNs),
                Outcome.OK,
                "",
                response);
    }

    private void add(
            final int id,
            final long account,
            final String gateway,
            final RecordedRequest request,
            final long invokedNs,
            final long completedNs,
            final Outcome outcome,
            final String code,
            final RecordedResponse response) {
        final Operation operation = new Operation(
                id,
                "client-" + random.nextInt(3),
                gateway,
                account,
                request,
                invokedNs,
                completedNs,
                0,
                outcome,
                code,
                response);
        operations.add(operation);
        byAccount.computeIfAbsent(account, key -> new ArrayList<>()).add(operation);
    }
}
