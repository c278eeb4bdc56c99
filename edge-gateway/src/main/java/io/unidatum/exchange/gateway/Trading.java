package io.unidatum.exchange.gateway;

import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.gateway.core.connection.LogicalConnections;
import io.unidatum.exchange.gateway.core.connection.ReopenGate;
import io.unidatum.exchange.gateway.core.orders.AccountCommands;
import io.unidatum.exchange.gateway.core.orders.CommandSender;
import io.unidatum.exchange.gateway.core.orders.OrderAdmission;
import io.unidatum.exchange.gateway.core.orders.OrderBacklog;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.unidatum.exchange.gateway.core.orders.RoundTrips;
import io.unidatum.exchange.gateway.core.orders.WindowShares;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import io.unidatum.exchange.gateway.settings.GatewayLimits;

/**
 * The order entry path shared by all protocols, from authentication to submission to the cluster.
 *
 * @param connections logical connections, for cancel on disconnect.
 * @param orders parses, validates and places JSON orders.
 */
record Trading(
        KeyCheck keys,
        TestAccounts testAccounts,
        Authenticator authenticator,
        OrderRateLimit rateLimit,
        OrderBacklog backlog,
        CommandSender sender,
        AccountCommands commands,
        OrderEntry entry,
        LogicalConnections connections,
        OrderService orders) {
    static Trading of(
            final GatewayContext ctx, final ClusterClient client, final Views views, final RoundTrips roundTrips) {
        final GatewayLimits limits = ctx.limits;
        final TestAccounts testAccounts =
                new TestAccounts(ctx.testAccounts, ctx.firstTestAccount, ctx.testAccountCount);
        final KeyCheck keys = new KeyCheck(
                new ApiSecrets(ctx.apiMasterSecret, ctx.oldApiMasterSecret),
                views.apiKeys(),
                System::currentTimeMillis);
        final Authenticator authenticator = new Authenticator(keys, testAccounts, System::currentTimeMillis)
                .behindProxy(ctx.tlsByProxy, ctx.proxies());
        final OrderRateLimit rateLimit = new OrderRateLimit(
                ctx.maxOrdersPerSecond, ctx.maxOrdersPerSecondPerAccount, views.apiKeys()::firmOf, ctx.nanoClock);
        final OrderBacklog backlog = new OrderBacklog(limits.orderBacklog, ctx.nanoClock);
        final WindowShares window = new WindowShares(limits.windowSize, client::freeSlots, views.apiKeys()::firmOf);
        final OrderAdmission admission =
                new OrderAdmission(views.apiKeys(), rateLimit, backlog, window::refuses, ctx.nanoClock);
        final CommandSender sender = new CommandSender(
                client,
                admission,
                window,
                limits.orderTimeout,
                limits.leaderTimeout,
                roundTrips,
                views.readModel()::isVersionServed);
        final AccountCommands commands = new AccountCommands(sender, views.readModel());
        final OrderEntry entry =
                new OrderEntry(admission, sender, views.readModel(), views.orders(), views.instruments());
        return new Trading(
                keys,
                testAccounts,
                authenticator,
                rateLimit,
                backlog,
                sender,
                commands,
                entry,
                new LogicalConnections(
                        commands::connection,
                        client::clusterSessionId,
                        client::clusterTimeNs,
                        views.connections(),
                        new ReopenGate(
                                sender::isConnected, () -> views.readModel().lateness() == null)),
                new OrderService(new OrderParser(views.instruments()), entry, commands, views.connections()));
    }
}
