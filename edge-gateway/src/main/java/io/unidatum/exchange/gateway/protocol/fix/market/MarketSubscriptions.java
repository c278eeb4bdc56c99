package io.unidatum.exchange.gateway.protocol.fix.market;

import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import quickfix.field.MDReqRejReason;
import quickfix.field.SubscriptionRequestType;

/** Tracks the market data subscriptions of all FIX clients. Confined to the hub's event loop. */
final class MarketSubscriptions {
    private static final long RETRY_MS = 50;

    private final SharedEntries shared = new SharedEntries();
    private final MarketHub hub;
    private final Executor loop;
    private final int maxSubscriptions;
    private final Map<FixClient, Map<String, List<MarketSubscription>>> clients = new HashMap<>();
    private final Set<MarketSubscription> behind = new LinkedHashSet<>();

    MarketSubscriptions(final MarketHub hub, final Executor loop, final int maxSubscriptions) {
        this.hub = hub;
        this.loop = loop;
        this.maxSubscriptions = maxSubscriptions;
    }

    /** Executes a request or sends a reject. */
    void on(final FixClient client, final MarketRequest request) {
        try {
            switch (request.type()) {
                case SubscriptionRequestType.SNAPSHOT -> snapshot(client, request);
                case SubscriptionRequestType.SNAPSHOT_UPDATES -> subscribe(client, request);
                default -> unsubscribe(client, request.id());
            }
        } catch (final RequestRejected ex) {
            client.send(ex.toMessage(request.id()), 0);
        }
    }

    void remove(final FixClient client) {
        final Map<String, List<MarketSubscription>> requests = clients.remove(client);
        if (requests != null) {
            requests.values().forEach(this::end);
        }
    }

    /** Schedules a retry for a subscription whose client is slow or whose market data has not arrived. */
    private void onBehind(final MarketSubscription subscription) {
        if (behind.isEmpty()) {
            CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS, loop)
                    .execute(this::retry);
        }
        behind.add(subscription);
    }

    private void retry() {
        final List<MarketSubscription> now = List.copyOf(behind);
        behind.clear();
        now.forEach(MarketSubscription::catchUp);
    }

    private void snapshot(final FixClient client, final MarketRequest request) throws RequestRejected {
        for (final InstrumentInfo instrument : request.instruments()) {
            final LiveMarket market = hub.market(instrument.instrumentId());
            if (!market.book().isKnown()) {
                throw new RequestRejected(
                        MDReqRejReason.INSUFFICIENT_BANDWIDTH,
                        "there is no market data of " + instrument.symbol() + " yet: try again in a moment");
            }
            client.send(MarketMessages.snapshot(request, instrument, market), 0);
        }
    }

    private void subscribe(final FixClient client, final MarketRequest request) throws RequestRejected {
        final Map<String, List<MarketSubscription>> requests = clients.computeIfAbsent(client, id -> new HashMap<>());
        if (requests.containsKey(request.id())) {
            throw new RequestRejected(
                    MDReqRejReason.DUPLICATE_MDREQID, "MDReqID (262): a subscription of this name is active");
        }
        final int present = requests.values().stream().mapToInt(List::size).sum();
        if (present + request.instruments().size() > maxSubscriptions) {
            throw new RequestRejected(
                    MDReqRejReason.INSUFFICIENT_BANDWIDTH,
                    "a session may follow " + maxSubscriptions + " symbols, counted for each request: end some first");
        }
        final List<MarketSubscription> made = new ArrayList<>();
        for (final InstrumentInfo instrument : request.instruments()) {
            made.add(new MarketSubscription(
                    client, request, instrument, hub.market(instrument.instrumentId()), shared, this::onBehind));
        }
        requests.put(request.id(), made);
        made.forEach(MarketSubscription::begin);
    }

    private void unsubscribe(final FixClient client, final String requestId) throws RequestRejected {
        final List<MarketSubscription> ended =
                clients.getOrDefault(client, Map.of()).get(requestId);
        if (ended == null) {
            throw new RequestRejected(
                    MDReqRejReason.UNSUPPORTED_SUBSCRIPTIONREQUESTTYPE,
                    "MDReqID (262): no subscription of this name is active");
        }
        clients.get(client).remove(requestId);
        end(ended);
    }

    private void end(final List<MarketSubscription> ended) {
        ended.forEach(MarketSubscription::end);
        ended.forEach(behind::remove);
    }
}
