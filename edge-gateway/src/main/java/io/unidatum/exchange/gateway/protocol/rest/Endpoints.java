package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.orders.BodyFields;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import io.unidatum.exchange.gateway.protocol.ledger.KnownNetworks;
import io.unidatum.exchange.gateway.protocol.ledger.LedgerClient;
import io.unidatum.exchange.gateway.protocol.people.WithdrawalGuard;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;

/** The REST routing table. Immutable and shared by all event loops. */
public final class Endpoints {
    private static final String[] SYMBOL = {":symbol", ":base/:quote"};
    private static final String MIN_SEQUENCE = "min_sequence";

    private final List<Route> routes = new ArrayList<>();
    private final MountedApi mounted;
    private final FirmEndpoints firms;
    private final LargeAnswers answers;

    /** Builds the routes. {@code mounted} is an additional API on the same port, or null. */
    public Endpoints(
            final Core core,
            final OrderService orders,
            final LedgerClient ledger,
            final KnownNetworks networks,
            final WithdrawalGuard withdrawals,
            final HealthEndpoint health,
            final WebhookEndpoints webhooks,
            final MountedApi mounted) {
        this.mounted = mounted;
        this.answers = core.answers();
        this.firms = new FirmEndpoints(core);
        // Routes are tried in this order.
        addOrders(new OrderEndpoints(core, orders));
        get("/health", health::health);
        get("/api/v1/time", TimeEndpoint::time);
        get("/api/v1/ping", TimeEndpoint::ping);
        final RiskEndpoints risk = new RiskEndpoints(core, orders);
        final HistoryEndpoints history = new HistoryEndpoints(core, networks);
        final FundEndpoints funds = new FundEndpoints(core, ledger, networks, withdrawals);
        get("/api/v1/candles", history::candles, Period.and("symbol", "interval", "limit"));

        addQuotes(risk);
        addAccount(new AccountEndpoints(core, orders), risk, history);
        addFiles(new CsvEndpoints(core, networks));
        addFunds(funds);
        final WithdrawalCancelEndpoint cancels = new WithdrawalCancelEndpoint(core, ledger, networks);
        routes.add(new Route(HttpMethod.DELETE, "/api/v1/account/withdrawals/:id", cancels::cancel));
        addFirms();
        routes.addAll(webhooks.routes());
        routes.addAll(new ProofEndpoints(core, ledger).routes(firms));
        get("/api/v1/market/assets", funds::assets, MIN_SEQUENCE);
        addMarkets(new MarketEndpoints(core), history);
        routes.addAll(new CoinGeckoEndpoints(core).routes());
        routes.addAll(new CoinMarketCapEndpoints(core, networks).routes());
    }

    /** Returns the additional API, or null. */
    MountedApi mounted() {
        return mounted;
    }

    LargeAnswers answers() {
        return answers;
    }

    /** Returns all routes in matching order. */
    List<Route> routes() {
        return routes;
    }

    private void get(final String path, final Endpoint endpoint, final String... parameters) {
        routes.add(new Route(HttpMethod.GET, path, endpoint, parameters));
    }

    /** Adds a GET route that a master account may also call for its sub-accounts. */
    private void getOfFirm(final String path, final Endpoint endpoint, final String... parameters) {
        routes.add(firms.orSubAccount(new Route(HttpMethod.GET, path, endpoint, parameters)));
    }

    private void put(final String path, final Endpoint endpoint, final KnownNames body) {
        routes.add(new Route(HttpMethod.PUT, path, endpoint).withBody(body));
    }

    private void post(final String path, final Endpoint endpoint, final KnownNames body) {
        routes.add(new Route(HttpMethod.POST, path, endpoint).withBody(body));
    }

    private void addOrders(final OrderEndpoints orders) {
        final String all = "/api/v1/orders";
        final String one = "/api/v1/orders/:id";
        post(all, orders::place, OrderParser.ORDER_FIELDS);
        routes.add(new Route(HttpMethod.POST, "/api/v1/orders/test", orders::test)
                .withBody(OrderParser.ORDER_FIELDS)
                .withoutCommand());
        post("/api/v1/orders/oco", orders::placeOco, OrderParser.OCO_FIELDS);
        routes.add(new Route(HttpMethod.POST, "/api/v1/orders/batch", orders::batch)
                .withBody(BodyFields.BATCH)
                .evenIfLate(LateCancels::inBatch));
        getOfFirm(all, orders::list, SpanParameters.and("status", "symbol", "client_order_id", MIN_SEQUENCE));
        routes.add(new Route(HttpMethod.PUT, all, orders::amendNamed, "order_id", "client_order_id")
                .withBody(BodyFields.AMENDMENT));
        routes.add(firms.orSubAccount(new Route(
                        HttpMethod.DELETE,
                        all,
                        orders::cancelMany,
                        "order_id",
                        "client_order_id",
                        "symbol",
                        "side",
                        "all",
                        "firm")
                .evenIfLate(request -> true)));
        getOfFirm(one, orders::get, MIN_SEQUENCE);
        put(one, orders::amend, BodyFields.AMENDMENT);
        routes.add(firms.orSubAccount(
                new Route(HttpMethod.DELETE, one, orders::cancel, "symbol").evenIfLate(request -> true)));
    }

    private void addQuotes(final RiskEndpoints risk) {
        for (final String symbol : SYMBOL) {
            final String quotes = "/api/v1/quotes/" + symbol;
            routes.add(new Route(HttpMethod.PUT, quotes, risk::quote)
                    .withBody(BodyFields.QUOTE)
                    .evenIfLate(LateCancels::ofQuotes));
            getOfFirm(quotes, risk::quotes, MIN_SEQUENCE);
            routes.add(firms.orSubAccount(
                    new Route(HttpMethod.DELETE, quotes, risk::withdrawQuotes).evenIfLate(LateCancels::ofQuotes)));
        }
    }

    private void addAccount(final AccountEndpoints accounts, final RiskEndpoints risk, final HistoryEndpoints history) {
        final String account = "/api/v1/account/";
        routes.add(firms.orManagedSubAccount(
                new Route(HttpMethod.POST, account + "cancel-all-after", risk::cancelAllAfter, "firm")
                        .withBody(BodyFields.TIMER)));
        routes.add(firms.orSubAccount(new Route(HttpMethod.POST, account + "kill-switch", risk::killSwitch)
                .withBody(BodyFields.KILL_SWITCH)));
        getOfFirm(account + "balance", accounts::balance, MIN_SEQUENCE);
        getOfFirm(account + "positions", accounts::positions, MIN_SEQUENCE);
        getOfFirm(account + "info", accounts::info, MIN_SEQUENCE);
        getOfFirm(account + "risk", accounts::risk, MIN_SEQUENCE);
        get(account + "fees", accounts::fees, MIN_SEQUENCE);
        get("/api/v1/market/fees", accounts::feeSchedule, MIN_SEQUENCE);
        getOfFirm(account + "maker-protection", accounts::protections, MIN_SEQUENCE);
        routes.add(firms.orManagedSubAccount(new Route(HttpMethod.PUT, account + "maker-protection", accounts::protect)
                .withBody(BodyFields.PROTECTION)));
        getOfFirm(account + "limits", risk::limits, MIN_SEQUENCE);
        getOfFirm(account + "spending-limits", risk::spendingLimits, "api_key", MIN_SEQUENCE);
        getOfFirm(account + "fills", history::fills, SpanParameters.and("symbol", "order_id", "firm", MIN_SEQUENCE));
        getOfFirm(account + "ledger", history::ledger, SpanParameters.and("asset", "firm", "balances", MIN_SEQUENCE));
        get(account + "withdrawal-limit", new WithdrawalLimitEndpoint(history.core())::get, "asset", MIN_SEQUENCE);
        final StatementEndpoints statements = new StatementEndpoints(history.core());
        getOfFirm(account + "statement", statements::json, Period.and("asset", "firm", MIN_SEQUENCE));
        getOfFirm(account + "balances.csv", statements::file, Period.and("asset", "firm", MIN_SEQUENCE));
    }

    private void addFirms() {
        final String subAccounts = "/api/v1/account/sub-accounts";
        get(subAccounts, firms::list, MIN_SEQUENCE);
        post(subAccounts, firms::create, BodyFields.SUB_ACCOUNT);
        put(subAccounts + "/:id", firms::rename, BodyFields.SUB_ACCOUNT);
        put(subAccounts + "/:id/limits", firms::limits, BodyFields.LIMITS);
        post("/api/v1/account/transfers", firms::transfer, BodyFields.TRANSFER);
        get("/api/v1/account/transfers", firms::transfers, SpanParameters.and(MIN_SEQUENCE));
    }

    private void addFiles(final CsvEndpoints files) {
        final String account = "/api/v1/account/";
        getOfFirm(account + "statement.csv", files::statement, CsvEndpoints.parametersAnd("asset", "kind", "balances"));
        getOfFirm(account + "fills.csv", files::fills, CsvEndpoints.parametersAnd("symbol", "side"));
        getOfFirm(account + "deposits.csv", files::deposits, CsvEndpoints.parametersAnd());
        get(account + "withdrawals.csv", files::withdrawals, CsvEndpoints.parametersAnd());
    }

    private void addFunds(final FundEndpoints funds) {
        final String account = "/api/v1/account/";
        post(account + "withdrawals", funds::withdraw, BodyFields.WITHDRAWAL);
        get(account + "withdrawals", funds::withdrawals, "asset", "status", "limit", "before", MIN_SEQUENCE);
        get(account + "withdrawals/:id", funds::withdrawal, MIN_SEQUENCE);
        get(account + "deposits", funds::deposits, "limit", "before", MIN_SEQUENCE);
        get(account + "deposit-address", funds::depositAddress, "asset", "network", "qr", MIN_SEQUENCE);
        get(account + "deposit-instructions", funds::depositInstructions, "asset", MIN_SEQUENCE);
        getOfFirm("/api/v1/settlement/trades/:trade_id", funds::settlement);
    }

    private void addMarkets(final MarketEndpoints markets, final HistoryEndpoints history) {
        final String market = "/api/v1/market/";
        get(market + "symbols", markets::symbols, "delisted");
        get(market + "tickers", markets::tickers);
        get(market + "best-prices", markets::bestPrices, "symbol");
        // The symbol may precede or follow the resource name, and its slash need not be escaped.
        for (final String symbol : SYMBOL) {
            get(market + symbol + "/orderbook", markets::orderBook, "depth");
            get(market + symbol + "/trades", markets::trades, SpanParameters.and());
            get(market + symbol + "/ticker", markets::ticker);
            get(market + symbol + "/auction", markets::auction);
            get(market + symbol + "/average-price", history::averagePrice);
            get(market + "orderbook/" + symbol, markets::orderBook, "depth");
            get(market + "trades/" + symbol, markets::trades, SpanParameters.and());
            get(market + "ticker/" + symbol, markets::ticker);
        }
    }
}
