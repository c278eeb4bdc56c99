package io.unidatum.exchange.gateway;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.history.GatewayPostgres;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.core.webhook.Deliveries;
import io.unidatum.exchange.gateway.core.webhook.WebhookDatabase;
import io.unidatum.exchange.gateway.core.webhook.WebhookSecrets;
import io.unidatum.exchange.gateway.core.webhook.Webhooks;
import io.unidatum.exchange.gateway.ops.health.HealthMonitor;
import io.unidatum.exchange.gateway.ops.status.LeaderRecorder;
import io.unidatum.exchange.gateway.ops.status.PublicStatus;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import io.unidatum.exchange.gateway.protocol.ledger.Destinations;
import io.unidatum.exchange.gateway.protocol.ledger.KnownNetworks;
import io.unidatum.exchange.gateway.protocol.ledger.LedgerClient;
import io.unidatum.exchange.gateway.protocol.people.AccountsClient;
import io.unidatum.exchange.gateway.protocol.people.PeopleRoutes;
import io.unidatum.exchange.gateway.protocol.people.WithdrawalGuard;
import io.unidatum.exchange.gateway.protocol.rest.Endpoints;
import io.unidatum.exchange.gateway.protocol.rest.HealthEndpoint;
import io.unidatum.exchange.gateway.protocol.rest.InternalEndpoints;
import io.unidatum.exchange.gateway.protocol.rest.MountedApi;
import io.unidatum.exchange.gateway.protocol.rest.RequestMetrics;
import io.unidatum.exchange.gateway.protocol.rest.RestLoad;
import io.unidatum.exchange.gateway.protocol.rest.RestVerticle;
import io.unidatum.exchange.gateway.protocol.rest.WebhookEndpoints;
import io.unidatum.exchange.gateway.protocol.websocket.WebSocketVerticle;
import io.unidatum.exchange.gateway.settings.Neighbours;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.trace.Tracing;
import io.unidatum.exchange.web.DocsPages;
import io.unidatum.exchange.web.Pages;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Assembles the gateway's HTTP services: the REST API, its documentation, the web pages and the internal status port.
 */
final class RestApi {

    private final GatewayContext ctx;
    private final Vertx vertx;
    private final StartedParts parts;
    private final HealthMonitor monitor;
    private final RequestMetrics requests;
    private final Pages pages;
    private final AccountsClient accounts;
    private final PublicStatus status;

    RestApi(
            final GatewayContext ctx,
            final Vertx vertx,
            final StartedParts parts,
            final HealthMonitor monitor,
            final LeaderRecorder leaders,
            final Metrics metrics) {
        this.ctx = ctx;
        this.vertx = vertx;
        this.parts = parts;
        this.monitor = monitor;
        pages = new Pages(ctx.brand);
        accounts = new AccountsClient(
                vertx, ctx.neighbours.accounts, monitor::isAccountsInstanceUp, monitor::isLedgerHistoryLost);
        requests = new RequestMetrics(metrics);
        final Neighbours near = ctx.neighbours;
        status = parts.keep(new PublicStatus(
                vertx,
                monitor,
                leaders,
                metrics,
                near.postgresUrl.isEmpty()
                        ? null
                        : GatewayPostgres.connectTo(
                                near.postgresUrl, near.postgresUser, near.postgresPassword, "edge-gateway-status")));
    }

    /** Assembles the REST endpoints, with a second API mounted alongside them. */
    Endpoints endpoints(
            final Core core,
            final OrderService orders,
            final LedgerClient ledger,
            final KnownNetworks networks,
            final ApiKeyDirectory keys,
            final MountedApi other) {
        return new Endpoints(
                core,
                orders,
                ledger,
                networks,
                new WithdrawalGuard(accounts),
                new HealthEndpoint(monitor::report, ctx.tls.isPresent()),
                webhooks(keys, networks, core.readModel()::isVersionServed),
                other);
    }

    private WebhookEndpoints webhooks(
            final ApiKeyDirectory keys, final KnownNetworks networks, final BooleanSupplier isVersionServed) {
        if (ctx.webhookSecret.isEmpty()) {
            return WebhookEndpoints.OFF;
        }
        final WebhookSecrets secrets = new WebhookSecrets(ctx.apiMasterSecret, ctx.oldApiMasterSecret);
        // Use separate pools, so that a flood of customer requests cannot delay deliveries.
        final WebhookDatabase customers = parts.keep(
                new WebhookDatabase(ctx.neighbours, "gateway-webhooks", isVersionServed, monitor::isLedgerHistoryLost));
        final WebhookDatabase senders = parts.keep(new WebhookDatabase(
                ctx.neighbours, "gateway-deliveries", isVersionServed, monitor::isLedgerHistoryLost));
        return new WebhookEndpoints(
                new Webhooks(customers, secrets),
                new Deliveries(senders, secrets, keys, networks::now, ctx.testAccounts),
                ctx.webhookSecret,
                ctx.testAccounts);
    }

    /** Opens the internal port for operators and metrics. Without a certificate, the REST port serves these instead. */
    void openInternal() {
        if (!ctx.tls.isPresent()) {
            return;
        }
        final Router inside = Router.router(vertx);
        pages.addOperator(inside);
        final InternalEndpoints endpoints = new InternalEndpoints(vertx, monitor::report, requests, inside);
        parts.deploy(
                vertx,
                loop -> vertx.createHttpServer().requestHandler(endpoints).listen(ctx.statusPort, ctx.bindHost),
                "the status",
                ctx.statusPort,
                "GATEWAY_STATUS_PORT");
    }

    /** Opens the REST port on all of its event loops, and returns the first loop's verticle. */
    RestVerticle open(
            final Trading trading,
            final ReadModel readModel,
            final Endpoints endpoints,
            final Destinations destinations,
            final RestLoad load,
            final Tracing tracing,
            final WebSocketVerticle webSocket) {
        final PeopleRoutes people = new PeopleRoutes(accounts, trading.authenticator(), readModel, destinations);
        final DocsPages docs = DocsPages.get();
        final Consumer<Router> besides = router -> {
            pages.addTrading(router);
            docs.add(router);
            docs.addGuide(router, ctx.testAccounts);
            people.add(router);
            status.add(router);
            if (!ctx.tls.isPresent()) {
                pages.addOperator(router);
            }
            router.get("/api/v1/websocket").handler(request -> webSocket.accept(request.request()));
        };
        final List<RestVerticle> verticles = new ArrayList<>();
        for (int i = 0; i < ctx.restEventLoops; i++) {
            verticles.add(new RestVerticle(
                    ctx.http(ctx.restPort),
                    trading.authenticator(),
                    endpoints,
                    trading.rateLimit(),
                    load,
                    requests,
                    tracing,
                    besides));
        }
        parts.deployAll(vertx, verticles, "REST", ctx.restPort, "REST_PORT");
        return verticles.get(0);
    }
}
