package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.OrderListRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The spot API's operations, indexed by REST route and by WebSocket method. Immutable. */
public final class Operations {
    private static final String API = "/api/v3/";

    private final Map<String, Operation> routes = new HashMap<>();
    private final Map<String, Operation> methods = new HashMap<>();
    private final ClientIdAliases aliases;

    public Operations(final Core core, final ClientIdAliases aliases) {
        this.aliases = aliases;
        addMarkets(new Rules(core), new LiveMarketData(core), new MarketHistory(core));
        final OrderListJson lists = new OrderListJson(aliases);
        final SpotOrderQueries orders = new SpotOrderQueries(core, aliases);
        final IdempotentOrders once =
                new IdempotentOrders(core.entry(), core.readModel(), core.finder(), core.instruments());
        addOrders(new SpotTrading(core, once, aliases, lists), core.entry());
        addLists(new SpotOrderLists(core, once, orders, lists));
        addAccount(new Accounts(core), orders);
    }

    /** Returns the client id of a list for which the cluster stores none. It defaults to that of the first order. */
    public String nameOfList(final long account, final long listId, final String limitName) {
        return aliases.nameOfList(account, listId, limitName);
    }

    /** Finds an operation by method and path, such as {@code GET /api/v3/time}; null if there is none. */
    public Operation byRoute(final String route) {
        return routes.get(route);
    }

    /** Finds an operation by its method of the WebSocket API, such as {@code order.place}; null if there is none. */
    public Operation byMethod(final String method) {
        return methods.get(method);
    }

    /** Checks the caller's permission and executes an operation. Errors are thrown or fail the future. */
    public CompletableFuture<? extends JsonNode> execute(final Operation operation, final Request request) {
        if (!operation.access().isGrantedTo(request.caller())) {
            throw new ApiException(403, "NOT_PERMITTED", "this API key does not have the permission for this");
        }
        return operation.work().apply(request);
    }

    private void addMarkets(final Rules rules, final LiveMarketData present, final MarketHistory past) {
        add("GET", "ping", "ping", Access.PUBLIC, rules::ping);
        add("GET", "time", "time", Access.PUBLIC, rules::time);
        add("GET", "exchangeInfo", "exchangeInfo", Access.PUBLIC, rules::exchangeInfo);
        add("GET", "depth", "depth", Access.PUBLIC, present::depth);
        add("GET", "trades", "trades.recent", Access.PUBLIC, past::trades);
        // go-binance requests recent trades under the older path.
        routes.put("GET /api/v1/trades", routes.get("GET " + API + "trades"));
        add("GET", "historicalTrades", "trades.historical", Access.PUBLIC, past::olderTrades);
        add("GET", "aggTrades", "trades.aggregate", Access.PUBLIC, past::aggregates);
        add("GET", "klines", "klines", Access.PUBLIC, past::candles);
        add("GET", "uiKlines", "uiKlines", Access.PUBLIC, past::candles);
        add("GET", "avgPrice", "avgPrice", Access.PUBLIC, past::averagePrice);
        add("GET", "ticker/24hr", "ticker.24hr", Access.PUBLIC, present::day);
        add("GET", "ticker/price", "ticker.price", Access.PUBLIC, present::price);
        add("GET", "ticker/bookTicker", "ticker.book", Access.PUBLIC, present::best);
    }

    private void addOrders(final SpotTrading trading, final OrderEntry entry) {
        add("POST", "order", "order.place", Access.TRADE, trading::place);
        add("POST", "order/test", "order.test", new Operation(Access.TRADE, false, trading::test));
        add("DELETE", "order", "order.cancel", Access.CANCEL, trading::cancel);
        add("DELETE", "openOrders", "openOrders.cancelAll", Access.CANCEL, trading::cancelAll);
        add("PUT", "order/amend/keepPriority", "order.amend.keepPriority", Access.TRADE, trading::amend);
        final CancelReplace replace = new CancelReplace(trading, entry);
        add("POST", "order/cancelReplace", "order.cancelReplace", Access.TRADE, replace::execute);
    }

    private void addLists(final SpotOrderLists lists) {
        addPlacing("orderList/oco", "orderList.place.oco", lists, NewLists::oco);
        addPlacing("orderList/oto", "orderList.place.oto", lists, NewLists::oto);
        addPlacing("orderList/otoco", "orderList.place.otoco", lists, NewLists::otoco);
        addPlacing("order/oco", "orderList.place", lists, NewLists::oldOco);
        add("DELETE", "orderList", "orderList.cancel", Access.CANCEL, lists::cancel);
        add("GET", "orderList", "orderList.status", Access.READ, lists::find);
        add("GET", "openOrderList", "openOrderLists.status", Access.READ, lists::open);
        add("GET", "allOrderList", "allOrderLists", Access.READ, lists::all);
    }

    private void addPlacing(
            final String path,
            final String method,
            final SpotOrderLists lists,
            final Function<NewLists, OrderListRequest> reader) {
        add("POST", path, method, Access.TRADE, request -> lists.place(request, reader));
    }

    private void addAccount(final Accounts accounts, final SpotOrderQueries orders) {
        add("GET", "account", "account.status", Access.READ, accounts::account);
        add("GET", "account/commission", "account.commission", Access.READ, accounts::commission);
        add("GET", "rateLimit/order", "account.rateLimits.orders", Access.READ, accounts::orderCount);
        routes.put("GET /sapi/v1/asset/tradeFee", new Operation(Access.READ, false, accounts::tradeFees));
        add("GET", "order", "order.status", Access.READ, orders::order);
        add("GET", "openOrders", "openOrders.status", Access.READ, orders::open);
        add("GET", "allOrders", "allOrders", Access.READ, orders::all);
        add("GET", "myTrades", "myTrades", Access.READ, orders::fills);
    }

    private void add(
            final String verb,
            final String path,
            final String method,
            final Access access,
            final Function<Request, CompletableFuture<? extends JsonNode>> work) {
        add(verb, path, method, new Operation(access, !verb.equals("GET"), work));
    }

    private void add(final String verb, final String path, final String method, final Operation operation) {
        routes.put(verb + ' ' + API + path, operation);
        methods.put(method, operation);
    }
}
