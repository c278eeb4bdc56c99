package io.unidatum.exchange.benchmarks.capacity;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.benchmarks.path.BulkSender;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Pushes a nearly full exchange past each of its limits, and checks what is refused and what still works. */
record Overload(
        RunningExchange exchange,
        Capacity limits,
        Population population,
        BulkSender operator,
        BulkSender gateway,
        Results results) {
    private static final long EXCESS = 100;
    private static final long TIMED_REQUESTS = 100_000;
    private static final Duration MAX_VALIDITY = Duration.ofSeconds(29);

    /**
     * Exceeds each limit in turn. The exchange checks a new order against the limits on orders, positions and balances,
     * in that order. They are exhausted in reverse order so that one rejection does not mask another.
     */
    void run() {
        final List<String> orders = takeShare();
        pushBalances();
        push(Resource.POSITIONS, gateway, RejectReason.POSITION_CAPACITY, (command, i) -> command.account(
                        population.customer(i))
                .setMakerProtection()
                .instrumentId(population.untradedMarket(i))
                .quantity(Decimal8.ONE)
                .windowNs(TimeUnit.SECONDS.toNanos(1)));
        push(Resource.ORDERS, gateway, RejectReason.ORDER_CAPACITY, population::bid);
        results.expect(
                "REST names the cause",
                "ORDER_CAPACITY",
                exchange.trader(1002).place(bid()).errorCode());
        push(Resource.ACCOUNTS, operator, RejectReason.ACCOUNT_CAPACITY, population::newAccount);
        push(Resource.API_KEYS, operator, RejectReason.API_KEY_CAPACITY, population::newKey);
        push(Resource.SPENDING_LIMITS, operator, RejectReason.SPENDING_LIMIT_CAPACITY, population::newSpendingLimit);
        push(Resource.CONNECTIONS, gateway, RejectReason.CONNECTION_CAPACITY, (command, i) -> command.account(
                        population.customer(i))
                .connectionId(1 + i)
                .setConnection()
                .sessionId(1)
                .state(ConnectionState.OPEN));
        pushRequests();
        checkEssentials(orders.get(0));
        push(Resource.WITHDRAWALS, gateway, RejectReason.WITHDRAWAL_CAPACITY, (command, i) -> command.account(
                        population.customer(i))
                .requestWithdrawal()
                .assetId(Population.CASH)
                .amount(Decimal8.ONE)
                .address("DE89370400440532013000" + i));
    }

    /** Places orders for one firm until it is refused, and returns their ids. */
    private List<String> takeShare() {
        final List<String> orders = new ArrayList<>();
        RestResponse response = exchange.trader(1001).place(bid());
        while (response.status() == 201 && orders.size() <= limits.share(Resource.ORDERS)) {
            orders.add(response.text("order_id"));
            response = exchange.trader(1001).place(bid());
        }
        results.expect("one firm cannot take the reserve", "ORDER_CAPACITY", response.errorCode());
        results.expect(
                "another firm still can trade",
                201,
                exchange.trader(1002).place(bid()).status());
        return orders;
    }

    /**
     * Exceeds the limit on balances with deposits, which are never rejected. Orders that would create another balance
     * must then be rejected.
     */
    private void pushBalances() {
        // The deposit ids are new, so mark them as checked against the ledger up to its current sequence. This allows
        // the cluster to evict older ids.
        final long checked = new LedgerQueries(exchange).sequence();
        operator.apply(room(Resource.BALANCES) + EXCESS, (command, i) -> Population.deposit(
                        command, population.customer(i), Population.SPARE)
                .checkedSequence(checked));
        results.expect(
                "the limit on balances holds",
                Map.of(RejectReason.BALANCE_CAPACITY, EXCESS),
                gateway.send(
                        EXCESS, (command, i) -> population.bid(command, i).instrumentId(population.untradedMarket(i))));
    }

    /**
     * Exceeds the limit on requests. A slow machine cannot fill the table before its first entries expire, so the limit
     * is lowered to the number of requests that this machine sends within their validity.
     */
    private void pushRequests() {
        final long startNs = System.nanoTime();
        floodRequests(TIMED_REQUESTS);
        final long reachable = TIMED_REQUESTS * MAX_VALIDITY.toNanos() / (System.nanoTime() - startNs);
        final long limit = Math.min(limits.requests(), reachable);
        exchange.run(0, "admin", "capacity", "--requests=" + limit, "--force", "--reason=capacity drill");
        results.figure("limit.requests", limit, "items");

        final Map<RejectReason, Long> outcomes = floodRequests(limit + EXCESS);
        results.check(
                "the limit on requests holds",
                outcomes.getOrDefault(RejectReason.OVERLOADED, 0L) >= EXCESS
                        ? List.of()
                        : List.of(outcomes.toString()));
    }

    /** Sends invalid orders. Each occupies an entry in the request table but creates no other state. */
    private Map<RejectReason, Long> floodRequests(final long count) {
        return gateway.flood(count, (command, i) -> population.bid(command, i).price(1), MAX_VALIDITY);
    }

    private void checkEssentials(final String orderId) {
        final Trader trader = exchange.trader(1001);
        final ObjectNode withdrawal = JsonNodeFactory.instance
                .objectNode()
                .put("asset", Population.CASH_NAME)
                .put("amount", "1")
                .put("address", "DE89370400440532013000");
        results.expect(
                "reads work at the limits",
                200,
                trader.get("/api/v1/orders/" + orderId).status());
        results.expect("cancels work at the limits", 200, trader.cancel(orderId).status());
        results.expect(
                "withdrawals work at the limits",
                201,
                exchange.trader(Population.WITHDRAWING_ACCOUNT)
                        .post("/api/v1/account/withdrawals", withdrawal, "at-the-limits")
                        .status());
        exchange.run(0, "admin", "resume", "ETH/USD");
    }

    private void push(
            final Resource resource,
            final BulkSender sender,
            final RejectReason refusal,
            final BulkSender.Series series) {
        final long room = room(resource);
        results.expect(
                "the limit on " + resource.label() + " holds",
                Map.of(RejectReason.NONE, room, refusal, EXCESS),
                sender.send(room + EXCESS, series));
    }

    private long room(final Resource resource) {
        return limits.get(resource) - new Observer(exchange).usage().get(resource);
    }

    private static ObjectNode bid() {
        return Trader.limit("BTC/USD", "buy", "0.001", "1");
    }
}
