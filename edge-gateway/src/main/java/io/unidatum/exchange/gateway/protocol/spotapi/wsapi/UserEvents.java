package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.account.AccountListener;
import io.unidatum.exchange.gateway.core.account.Balance;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.account.Funding;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.spotapi.Decimals;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Converts account events to user data events. A command's orders and fills come first, then its balances. */
final class UserEvents implements AccountListener {
    private final Map<Long, Map<Integer, Balance>> balances = new LinkedHashMap<>();
    private final AccountFeed feed;
    private final PairEvents pairs;
    private final Consumer<List<Event>> sink;
    private List<Event> events = new ArrayList<>();

    /** An event for an account. A null message signals that events may have been missed. */
    record Event(long account, Message message) {}

    /** {@code sink} receives the messages of each journal frame on the read model's thread, and must not block. */
    UserEvents(final AccountFeed feed, final PairEvents.Names listNames, final Consumer<List<Event>> sink) {
        this.feed = feed;
        this.pairs = new PairEvents(feed, listNames);
        this.sink = sink;
    }

    @Override
    public void onLoaded(final long account, final long deliveredUntil) {
        balances.clear();
        pairs.clear();
        events.add(new Event(account, null));
    }

    @Override
    public void onExecution(final Execution execution, final OrderRecord latest) {
        pairs.on(latest, execution.kind() == Execution.Kind.NEW);
        switch (execution.kind()) {
            case NEW -> add(latest.account(), ExecutionReport.ofNew(latest));
            case TRADE -> add(latest.account(), ExecutionReport.ofFill(latest, execution.fill()));
            case RESTATED -> {
                // Already reported by onReduced, which has the quantity.
            }
            default ->
                add(latest.account(), ExecutionReport.ofChange(latest, execution.kind() == Execution.Kind.TRIGGERED));
        }
    }

    @Override
    public void onReduced(final OrderRecord order, final long quantity) {
        add(order.account(), ExecutionReport.ofReduction(order, quantity));
    }

    @Override
    public void onBalance(final Balance balance) {
        balances.computeIfAbsent(balance.account(), account -> new LinkedHashMap<>())
                .put(balance.assetId(), balance);
    }

    @Override
    public void onFunding(final Funding funding) {
        final long amount = funding.change();
        if (amount != 0) {
            add(
                    funding.account(),
                    event("balanceUpdate")
                            .put("a", funding.asset())
                            .put("d", Decimals.text(amount))
                            .set("T", Timestamp.of(funding.timeNs())));
        }
    }

    @Override
    public void onCommandEnd() {
        pairs.onCommandEnd(this::add);
        addPositions();
    }

    @Override
    public void onFrameEnd() {
        // Anything left belongs to a large command, which is reported in parts to bound the memory.
        pairs.onFrameEnd(this::add);
        addPositions();
        if (!events.isEmpty()) {
            sink.accept(events);
            events = new ArrayList<>();
        }
    }

    private void addPositions() {
        balances.forEach((account, changed) -> add(account, position(changed.values())));
        balances.clear();
    }

    private ObjectNode position(final Collection<Balance> changed) {
        final ObjectNode json = event("outboundAccountPosition").set("u", Timestamp.of(feed.timeNs()));
        final ArrayNode list = json.putArray("B");
        for (final Balance balance : changed) {
            list.addObject()
                    .put("a", balance.asset())
                    .put("f", Decimals.text(balance.available()))
                    .put("l", Decimals.text(balance.held()));
        }
        return json;
    }

    static ObjectNode event(final String type) {
        return Json.object().put("e", type).set("E", Timestamp.now());
    }

    private void add(final long account, final ObjectNode json) {
        final Message message = new Message(null, json);
        // Serialise the common millisecond form here, to keep that work off the event loop.
        message.text(false);
        events.add(new Event(account, message));
    }
}
