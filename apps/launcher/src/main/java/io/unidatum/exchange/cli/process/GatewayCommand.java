package io.unidatum.exchange.cli.process;

import io.unidatum.exchange.cli.memory.CapacityProfile;
import io.unidatum.exchange.cli.memory.HeapModels;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.ApiKeySettings;
import io.unidatum.exchange.cli.settings.ComponentSettings;
import io.unidatum.exchange.cli.settings.GatewaySettings;
import io.unidatum.exchange.cli.settings.KeyFile;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.PublicTlsSettings;
import io.unidatum.exchange.cli.settings.RedisSettings;
import io.unidatum.exchange.cli.settings.TracingSettings;
import io.unidatum.exchange.cli.settings.WebhookSecretSettings;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.gateway.protocol.binary.BinaryContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixContext;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.gateway.settings.GatewayLimits;
import io.unidatum.exchange.gateway.settings.Neighbours;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.web.Brand;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange gateway}: runs a gateway, which serves all client APIs. */
@Command(name = "gateway", description = "Runs a gateway: the REST, WebSocket, binary and FIX APIs.")
public final class GatewayCommand extends InstanceCommand implements ProcessCommand {
    @Mixin
    private GatewaySettings gateway;

    @Mixin
    private PublicTlsSettings tls;

    @Mixin
    private TracingSettings traces;

    @Mixin
    private final ComponentSettings<GatewayLimits> limits = new ComponentSettings<>(new GatewayLimits());

    @Mixin
    private final ComponentSettings<ConnectionLimits> connections = new ComponentSettings<>(new ConnectionLimits());

    @Mixin
    private final ComponentSettings<BinaryContext> binary = new ComponentSettings<>(new BinaryContext());

    @Mixin
    private final ComponentSettings<FixContext> fix = new ComponentSettings<>(new FixContext());

    @Mixin
    private final ComponentSettings<Brand> brand = new ComponentSettings<>(new Brand());

    @Mixin
    private ApiKeySettings apiKeys;

    @Mixin
    private WebhookSecretSettings webhooks;

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private RedisSettings redis;

    @Override
    public void checkSettings(final Predicate<String> isGiven) {
        Checks.length("API_MASTER_SECRET", apiKeys.masterSecret, ApiKeySettings.MIN_LENGTH);
        Checks.length("WEBHOOKS_SECRET", webhooks.secret, GatewayContext.MIN_WEBHOOK_SECRET_LENGTH);
        if (CapacityProfile.ofProcess() == CapacityProfile.SERVER) {
            connections.get().useServerDefaults(isGiven);
        }
        interfaces().checkInterfaces();
        // Both throw if the settings disagree on whether the part exists.
        gateway.publishers();
        redis.isOn();
    }

    @Override
    public Integer call() {
        return Serving.until(instance.name("gateway"), data, serving -> {
            serving.requireUpgradeWindow(cluster.members());
            final GatewayContext ctx = context();
            serving.checkHeap(HeapModels.gateway(ctx), cluster.members());
            return EdgeGateway.launch(ctx);
        });
    }

    private GatewayContext context() {
        final GatewayContext ctx = interfaces();
        ctx.key = KeyFile.load(data.resolve(ctx.keyFile), "GATEWAY_KEY_FILE");
        network.fill(ctx, cluster, data, instance.name("gateway"));
        ctx.trace = traces.settings();
        ctx.version = Version.text();
        apiKeys.fill(ctx, data);
        ctx.webhookSecret = webhooks.secret(data).orElse("");
        final Neighbours neighbours = gateway.neighbours();
        neighbours.feedLocalHost = network.ownHost();
        neighbours.postgresUrl = postgres.jdbcUrl(data);
        neighbours.postgresUser = postgres.server.user;
        neighbours.postgresPassword = postgres.password(data);
        neighbours.redis = redis.addressOrNull(data);
        ctx.brand = brand.get();
        ctx.brand.logoFile = ctx.brand.logoFile == null ? null : data.resolve(ctx.brand.logoFile);
        return ctx;
    }

    private GatewayContext interfaces() {
        final GatewayContext ctx = gateway.ctx;
        ctx.bindHost = network.bindHost;
        ctx.tls = tls.files(data);
        ctx.tlsByProxy = tls.byProxy;
        ctx.statusPort = tls.statusPort;
        ctx.limits = limits.get();
        ctx.connections = connections.get();
        ctx.binary = binary.get();
        ctx.binary.port = ctx.binary.port == 0 ? BinaryContext.OFF : ctx.binary.port;
        ctx.binary.tls = data.tls(ctx.binary.certFile, ctx.binary.keyFile);
        ctx.fix = fix.get();
        ctx.fix.port = ctx.fix.port == 0 ? FixContext.OFF : ctx.fix.port;
        ctx.fix.tls = data.tls(ctx.fix.certFile, ctx.fix.keyFile);
        return ctx;
    }
}
