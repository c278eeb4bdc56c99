package io.unidatum.exchange.gateway;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.account.Executions;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.history.GatewayPostgres;
import io.unidatum.exchange.gateway.protocol.fix.copy.DropCopy;
import io.unidatum.exchange.gateway.protocol.fix.market.MarketDataService;
import io.unidatum.exchange.gateway.protocol.fix.order.FixOrders;
import io.unidatum.exchange.gateway.protocol.fix.order.OrderParts;
import io.unidatum.exchange.gateway.protocol.fix.session.ClusterContact;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.gateway.protocol.fix.session.FixService;
import io.unidatum.exchange.gateway.protocol.fix.session.FixVerticle;
import io.unidatum.exchange.gateway.protocol.fix.session.Sessions;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the FIX ports. */
final class FixPorts {
    private static final Logger LOGGER = LoggerFactory.getLogger(FixPorts.class);

    private final Map<FixPurpose, FixVerticle> ports = new EnumMap<>(FixPurpose.class);
    private final GatewayContext ctx;

    FixPorts(final GatewayContext ctx) {
        this.ctx = ctx;
    }

    /** Whether the settings allow the FIX ports to open. FIX also requires PostgreSQL. */
    static boolean isServed(final GatewayContext ctx) {
        return ctx.fix.isServed(ctx.testAccounts, ctx.bindHost) && !ctx.neighbours.postgresUrl.isEmpty();
    }

    void open(
            final Vertx vertx,
            final StartedParts parts,
            final Views views,
            final Trading trading,
            final Core core,
            final ClientIdAliases aliases,
            final Supplier<Context> marketLoop,
            final ClientChannels channels) {
        if (!isServed(ctx)) {
            return;
        }
        final Sessions sessions = parts.keep(new Sessions(
                GatewayPostgres.connectTo(
                        PostgresServers.primaryOnly(ctx.neighbours.postgresUrl),
                        ctx.neighbours.postgresUser,
                        ctx.neighbours.postgresPassword,
                        "edge-gateway-fix"),
                views.readModel()::isVersionServed,
                ctx.fix,
                ctx.nanoClock,
                core.entry()::clusterTimeNs,
                () -> views.readModel().journalEnd().thenApply(AccountChange::positionAfter)));
        final FixVerticle.Parts shared = new FixVerticle.Parts(
                sessions,
                trading.keys(),
                trading.testAccounts(),
                channels,
                ctx.proxies(),
                new ClusterContact(
                        trading.sender()::silenceNs, () -> views.readModel().lateness() != null));
        services(views, trading, core, aliases, marketLoop).forEach((purpose, service) -> {
            final FixVerticle port = new FixVerticle(ctx.bindHost, ctx.fix, purpose, service, shared);
            try {
                parts.deploySessionPort(vertx, port, "FIX", ctx.fix.port + purpose.ordinal(), "FIX_PORT");
                ports.put(purpose, port);
            } catch (final StartedParts.PortTakenException ex) {
                // A port conflict is fatal only if TLS is configured for FIX. With a configuration that predates FIX
                // support, two gateways on one host get the same default ports, and both must still start.
                if (ctx.fix.isSecured()) {
                    throw ex;
                }
                LOGGER.warn(
                        "event=fix_port_closed service={} reason=\"{}\"",
                        purpose.name().toLowerCase(Locale.ROOT),
                        ex.getMessage());
            }
        });
        LOGGER.info(
                "event=fix_started ports={}",
                ports.values().stream().map(FixVerticle::port).toList());
    }

    /** Returns the port of a FIX service, or -1 if it is not open. */
    int port(final FixPurpose purpose) {
        final FixVerticle port = ports.get(purpose);
        return port == null ? -1 : port.port();
    }

    private Map<FixPurpose, FixService> services(
            final Views views,
            final Trading trading,
            final Core core,
            final ClientIdAliases aliases,
            final Supplier<Context> marketLoop) {
        final Executions executions =
                Executions.of(views.feed(), views.history(), views.instruments(), views.readModel()::execute);
        final Map<FixPurpose, FixService> services = new EnumMap<>(FixPurpose.class);
        services.put(
                FixPurpose.ORDERS,
                new FixOrders(
                        new OrderParts(core, aliases, executions, trading.connections(), marketLoop, ctx.nanoClock)));
        services.put(
                FixPurpose.MARKET_DATA,
                new MarketDataService(
                        views.instruments(),
                        core.markets().hub(),
                        core.markets().loop(),
                        ctx.limits.maxSubscriptionsPerConnection));
        services.put(FixPurpose.DROP_COPY, new DropCopy(executions, views.apiKeys()));
        return services;
    }
}
