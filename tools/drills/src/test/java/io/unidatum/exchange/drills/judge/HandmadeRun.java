package io.unidatum.exchange.drills.judge;

import io.unidatum.exchange.drills.history.Operation;
import io.unidatum.exchange.drills.history.Outcome;
import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.drills.history.RecordedResponse;
import io.unidatum.exchange.drills.history.RequestIds;
import io.unidatum.exchange.drills.history.SeenBalance;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.drills.history.SeenTrade;
import io.unidatum.exchange.drills.journal.Journal;
import io.unidatum.exchange.drills.journal.JournalEvent;
import io.unidatum.exchange.drills.journal.JournalEvent.Half;
import io.unidatum.exchange.drills.journal.JournaledCommand;
import io.unidatum.exchange.drills.linearizability.AccountSearch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** A short scripted run into which tests can inject violations. Operation ids start at 1. */
final class HandmadeRun {
    private static final long PRICE = SmallMarket.PRICE;
    private static final long FUNDS = 1_000;

    private final List<Operation> operations = new ArrayList<>();
    private final List<JournaledCommand> journal = new ArrayList<>();
    private final long[][] funds = {{FUNDS, 0, FUNDS, 0}, {FUNDS, 0, FUNDS, 0}};
    private final List<long[]> open = new ArrayList<>();
    private final Set<Long> cancelled = new TreeSet<>();
    private long sequence;
    private long orders;
    private long trades;

    HandmadeRun() {
        final List<JournalEvent> events = new ArrayList<>();
        events.add(new JournalEvent.AssetCreated(++sequence, 1, "DEC"));
        events.add(new JournalEvent.AssetCreated(++sequence, 2, "USD"));
        events.add(new JournalEvent.InstrumentCreated(++sequence, 1, 1, 2, "DEC/USD"));
        for (long account = 1001; account <= 1002; account++) {
            events.add(new JournalEvent.BalanceSet(++sequence, "", account, 1, FUNDS, FUNDS, 0));
            events.add(new JournalEvent.BalanceSet(++sequence, "", account, 2, FUNDS, FUNDS, 0));
        }
        journal.add(new JournaledCommand("", events));
    }

    List<JournaledCommand> journal() {
        return journal;
    }

    List<Operation> operations() {
        return operations;
    }

    long lastSequence() {
        return sequence;
    }

    /** Places an order that fills completely against a maker, or rests if {@code makerId} is 0. */
    void place(
            final long fromMs,
            final long toMs,
            final long account,
            final String side,
            final long quantity,
            final long makerId) {
        final String id = nextRequestId();
        final List<JournalEvent> events = new ArrayList<>();
        final long orderId = ++orders;
        final boolean isBuy = side.equals("buy");
        final long first = sequence + 1;
        open.add(new long[] {quantity, 0, account, isBuy ? 1 : 0});
        final long[] mine = funds(account);
        move(mine, isBuy, quantity);
        events.add(new JournalEvent.Accepted(
                ++sequence,
                id,
                orderId,
                account,
                "",
                1,
                isBuy,
                PRICE,
                quantity,
                mine[isBuy ? 2 : 0],
                mine[isBuy ? 3 : 1]));
        final List<SeenTrade> fills = new ArrayList<>();
        if (makerId != 0) {
            final long[] maker = order(makerId);
            fill(makerId, quantity);
            fill(orderId, quantity);
            fills.add(new SeenTrade(++trades, PRICE, quantity));
            events.add(new JournalEvent.Traded(
                    ++sequence, trades, 1, PRICE, quantity, half(makerId, maker[2]), half(orderId, account)));
        }
        journal.add(new JournaledCommand(id, events));
        add(
                fromMs,
                toMs,
                account,
                RecordedRequest.limit(id, "", "DEC/USD", side, "GTC", PRICE, quantity),
                RecordedResponse.written(first, sequence, seen(orderId), fills));
    }

    void cancel(final long fromMs, final long toMs, final long account, final long orderId) {
        final String id = nextRequestId();
        final long[] order = order(orderId);
        final long leaves = order[0];
        move(funds(account), order[3] == 1, -leaves);
        order[0] = 0;
        cancelled.add(orderId);
        final long[] mine = funds(account);
        final int at = order[3] == 1 ? 2 : 0;
        journal.add(new JournaledCommand(
                id,
                List.of(new JournalEvent.Cancelled(
                        ++sequence, id, orderId, account, leaves, false, mine[at], mine[at + 1]))));
        add(
                fromMs,
                toMs,
                account,
                RecordedRequest.cancel(id, orderId),
                RecordedResponse.written(
                        sequence, sequence, new SeenOrder(orderId, "cancelled", order[1], 0), List.of()));
    }

    void amend(final long fromMs, final long toMs, final long account, final long orderId, final long quantity) {
        final String id = nextRequestId();
        final long[] order = order(orderId);
        final long leaves = quantity - order[1];
        move(funds(account), order[3] == 1, leaves - order[0]);
        order[0] = leaves;
        final long[] mine = funds(account);
        final int at = order[3] == 1 ? 2 : 0;
        journal.add(new JournaledCommand(
                id,
                List.of(new JournalEvent.Amended(
                        ++sequence, id, orderId, account, PRICE, leaves, quantity, mine[at], mine[at + 1]))));
        add(
                fromMs,
                toMs,
                account,
                RecordedRequest.amend(id, orderId, 0, quantity),
                RecordedResponse.written(sequence, sequence, seen(orderId), List.of()));
    }

    void refusedCancel(final long fromMs, final long toMs, final long account, final long orderId) {
        add(fromMs, toMs, account, RecordedRequest.cancel(nextRequestId(), orderId), null);
        refuse(operations.size(), "404 UNKNOWN_ORDER");
    }

    /** Records a read of one order at the latest sequence. */
    void readOrder(final long fromMs, final long toMs, final long account, final long orderId) {
        add(
                fromMs,
                toMs,
                account,
                RecordedRequest.readOrder(orderId, 0),
                RecordedResponse.orders(sequence, List.of(seen(orderId))));
    }

    void readOpenOrders(final long fromMs, final long toMs, final long account) {
        final List<SeenOrder> seen = new ArrayList<>();
        for (int i = 0; i < open.size(); i++) {
            if (open.get(i)[2] == account && open.get(i)[0] > 0) {
                seen.add(seen(i + 1L));
            }
        }
        add(fromMs, toMs, account, RecordedRequest.readOpenOrders(0), RecordedResponse.orders(sequence, seen));
    }

    void readBalance(final long fromMs, final long toMs, final long account) {
        final long[] now = funds(account);
        add(
                fromMs,
                toMs,
                account,
                RecordedRequest.readBalance(0),
                RecordedResponse.balances(
                        sequence,
                        List.of(new SeenBalance("DEC", now[0], now[1]), new SeenBalance("USD", now[2], now[3]))));
    }

    /** Repeats an earlier request at another time, with its old response. */
    void copyAnswer(final int id, final long fromMs, final long toMs) {
        final Operation old = operation(id);
        add(fromMs, toMs, old.account(), old.request(), old.response());
    }

    void byGateway(final int id, final String gateway, final long minSequence) {
        change(id, old -> {
            final RecordedRequest request = old.request();
            final RecordedRequest demanding =
                    new RecordedRequest(request.kind(), "", request.orderId(), "", "", "", "", "", 0, 0, minSequence);
            return copy(old, gateway, demanding, old.invokedNs(), old.completedNs(), old.outcome(), "", old.response());
        });
    }

    void refuse(final int id, final String code) {
        change(
                id,
                old -> copy(
                        old,
                        old.gateway(),
                        old.request(),
                        old.invokedNs(),
                        old.completedNs(),
                        Outcome.FAILED,
                        code,
                        null));
    }

    void forget(final int id) {
        change(
                id,
                old -> copy(
                        old,
                        old.gateway(),
                        old.request(),
                        old.invokedNs(),
                        Long.MAX_VALUE,
                        Outcome.UNKNOWN,
                        "timeout",
                        null));
    }

    void swapTimes(final int first, final int second) {
        final Operation a = operation(first);
        final Operation b = operation(second);
        change(
                first,
                old -> copy(
                        old,
                        old.gateway(),
                        old.request(),
                        b.invokedNs(),
                        b.completedNs(),
                        old.outcome(),
                        "",
                        old.response()));
        change(
                second,
                old -> copy(
                        old,
                        old.gateway(),
                        old.request(),
                        a.invokedNs(),
                        a.completedNs(),
                        old.outcome(),
                        "",
                        old.response()));
    }

    void spoilRemaining(final int id, final long remaining) {
        changeResponse(id, old -> {
            final SeenOrder order = old.order();
            return new RecordedResponse(
                    old.sequence(),
                    old.firstSequence(),
                    List.of(new SeenOrder(order.orderId(), order.status(), order.filled(), remaining)),
                    old.trades(),
                    List.of(),
                    false);
        });
    }

    void spoilBalance(final int id) {
        changeResponse(id, old -> RecordedResponse.balances(old.sequence(), List.of(new SeenBalance("DEC", 1, 1))));
    }

    void spoilTradeId(final int id, final long tradeId) {
        changeResponse(
                id,
                old -> RecordedResponse.written(
                        old.firstSequence(), old.sequence(), old.order(), List.of(new SeenTrade(tradeId, PRICE, 2))));
    }

    void repeatTrade() {
        final JournaledCommand command = journal.get(2);
        journal.add(new JournaledCommand("", List.of(command.events().get(1))));
    }

    void repeatLastCommand() {
        journal.add(journal.get(journal.size() - 1));
    }

    /** Adds a second order for the same request to the journal. */
    void placeAgain(final int id) {
        final JournalEvent.Accepted old =
                (JournalEvent.Accepted) journal.get(id).events().get(0);
        journal.add(new JournaledCommand(
                old.requestId(),
                List.of(new JournalEvent.Accepted(
                        ++sequence,
                        old.requestId(),
                        ++orders,
                        old.account(),
                        "",
                        1,
                        old.isBuy(),
                        PRICE,
                        old.quantity(),
                        old.available(),
                        old.held()))));
    }

    void creditInSilence(final long account, final long amount) {
        final long[] now = funds(account);
        journal.add(new JournaledCommand(
                "", List.of(new JournalEvent.BalanceSet(++sequence, "", account, 1, 0, now[0] + amount, now[1]))));
    }

    Set<Violation.Kind> kinds() {
        final Set<Violation.Kind> kinds = new TreeSet<>();
        JournalOrderCheck.verify(operations, new Journal(journal, ""))
                .violations()
                .forEach(violation -> kinds.add(violation.kind()));
        return kinds;
    }

    boolean isLinearizable() {
        final Journal whole = new Journal(journal, "");
        return AccountSearch.run(
                        operations,
                        whole,
                        JournalOrderCheck.verify(operations, whole).effects(),
                        100_000,
                        Duration.ofSeconds(10))
                .stream()
                .allMatch(result -> result.finding().isLinearizable());
    }

    private void add(
            final long fromMs,
            final long toMs,
            final long account,
            final RecordedRequest request,
            final RecordedResponse response) {
        operations.add(new Operation(
                operations.size() + 1L,
                "client",
                "gateway",
                account,
                request,
                fromMs,
                toMs,
                0,
                Outcome.OK,
                "",
                response));
    }

    private void changeResponse(final int id, final UnaryOperator<RecordedResponse> change) {
        change(
                id,
                old -> copy(
                        old,
                        old.gateway(),
                        old.request(),
                        old.invokedNs(),
                        old.completedNs(),
                        old.outcome(),
                        "",
                        change.apply(old.response())));
    }

    private void change(final int id, final UnaryOperator<Operation> change) {
        operations.set(id - 1, change.apply(operation(id)));
    }

    private static Operation copy(
            final Operation old,
            final String gateway,
            final RecordedRequest request,
            final long fromMs,
            final long toMs,
            final Outcome outcome,
            final String code,
            final RecordedResponse response) {
        return new Operation(
                old.id(), old.client(), gateway, old.account(), request, fromMs, toMs, 0, outcome, code, response);
    }

    private Operation operation(final int id) {
        return operations.get(id - 1);
    }

    private String nextRequestId() {
        return RequestIds.of(5, operations.size() + 1L);
    }

    private long[] order(final long orderId) {
        return open.get((int) orderId - 1);
    }

    private long[] funds(final long account) {
        return funds[(int) account - 1001];
    }

    private static void move(final long[] funds, final boolean isBuy, final long quantity) {
        final int at = isBuy ? 2 : 0;
        funds[at] -= quantity;
        funds[at + 1] += quantity;
    }

    private void fill(final long orderId, final long quantity) {
        final long[] order = order(orderId);
        order[0] -= quantity;
        order[1] += quantity;
        final long[] mine = funds(order[2]);
        mine[order[3] == 1 ? 3 : 1] -= quantity;
        mine[order[3] == 1 ? 0 : 2] += quantity;
    }

    private Half half(final long orderId, final long account) {
        final long[] now = funds(account);
        return new Half(orderId, account, order(orderId)[0], 0, now[0], now[1], now[2], now[3]);
    }

    private SeenOrder seen(final long orderId) {
        final long[] order = order(orderId);
        final boolean isCancelled = cancelled.contains(orderId);
        final String status =
                isCancelled ? "cancelled" : order[0] == 0 ? "filled" : order[1] == 0 ? "new" : "partially_filled";
        return new SeenOrder(orderId, status, order[1], order[0]);
    }
}
