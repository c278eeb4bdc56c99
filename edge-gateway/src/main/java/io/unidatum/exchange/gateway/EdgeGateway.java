package io.unidatum.exchange.gateway;

import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.account.MissedFills;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.history.CandleStreams;
import io.unidatum.exchange.gateway.core.history.ExchangeHistory;
import io.unidatum.exchange.gateway.core.history.GatewayPostgres;
import io.unidatum.exchange.gateway.core.history.SnapshotTrades;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.FeedSubscriber;
import io.unidatum.exchange.gateway.core.market.HubInbox;
import io.unidatum.exchange.gateway.core.market.JournalFeed;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.Markets;
import io.unidatum.exchange.gateway.core.market.PooledSnapshots;
import io.unidatum.exchange.gateway.core.orders.EarlierPayments;
import io.unidatum.exchange.gateway.core.orders.RoundTrips;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.ops.health.GatewayHealthMetrics;
import io.unidatum.exchange.gateway.ops.health.HealthMonitor;
import io.unidatum.exchange.gateway.ops.health.HealthPolling;
import io.unidatum.exchange.gateway.ops.status.LeaderRecorder;
import io.unidatum.exchange.gateway.protocol.binary.BinaryContext;
import io.unidatum.exchange.gateway.protocol.binary.BinaryVerticle;
import io.unidatum.exchange.gateway.protocol.binary.MarketDataSessions;
import io.unidatum.exchange.gateway.protocol.fix.session.FixContext;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.gateway.protocol.ledger.Destinations;
import io.unidatum.exchange.gateway.protocol.ledger.KnownNetworks;
import io.unidatum.exchange.gateway.protocol.ledger.LedgerClient;
import io.unidatum.exchange.gateway.protocol.rest.MountedApi;
import io.unidatum.exchange.gateway.protocol.rest.RestLoad;
import io.unidatum.exchange.gateway.protocol.rest.RestVerticle;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.gateway.protocol.spotapi.Operations;
import io.unidatum.exchange.gateway.protocol.spotapi.rest.SpotApiEndpoint;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.StreamClients;
import io.unidatum.exchange.gateway.protocol.spotapi.stream.Streams;
import io.unidatum.exchange.gateway.protocol.spotapi.wsapi.ApiClients;
import io.unidatum.exchange.gateway.protocol.spotapi.wsapi.SpotApiSockets;
import io.unidatum.exchange.gateway.protocol.websocket.AccountStreams;
import io.unidatum.exchange.gateway.protocol.websocket.Subscriptions;
import io.unidatum.exchange.gateway.protocol.websocket.WebSocketVerticle;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import io.unidatum.exchange.runtime.trace.Tracing;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.CompositeAgent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running edge gateway. Thread safe. */
public final class EdgeGateway implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(EdgeGateway.class);
    private static final Duration LEDGER_TIMEOUT = Duration.ofSeconds(3);

    private final GatewayContext ctx;
    private final StartedParts parts;
    private final FixPorts fix;
    private LongSupplier clusterSessionId;
    private Views views;
    private MarketHub hub;
    private ClientChannels channels;
    private RestVerticle rest;
    private WebSocketVerticle webSocket;
    private BinaryVerticle binary;

    private EdgeGateway(final GatewayContext ctx) {
        this.ctx = ctx;
        parts = new StartedParts(ctx.bindHost);
        fix = new FixPorts(ctx);
    }

    /**
     * Starts a gateway. Returns once REST and WebSocket accept connections, even if the cluster is not reachable yet.
     *
     * @throws IllegalArgumentException if a setting is wrong.
     * @throws IllegalStateException if a port is in use; the message names the port and its setting.
     */
    public static EdgeGateway launch(final GatewayContext ctx) {
        ctx.conclude();
        OpenFileLimit.apply(ctx);
        final EdgeGateway gateway = new EdgeGateway(ctx);
        try {
            gateway.start();
        } catch (final RuntimeException ex) {
            gateway.close();
            throw ex;
        }
        return gateway;
    }

    public int restPort() {
        return rest.port();
    }

    public int webSocketPort() {
        return webSocket.port();
    }

    /** Returns the port of the binary protocol, or -1 if it is disabled. */
    public int binaryPort() {
        return binary == null ? -1 : binary.port();
    }

    /** Returns the port of a FIX service, or -1 if it is not open. */
    public int fixPort(final FixPurpose purpose) {
        return fix.port(purpose);
    }

    @Override
    public void close() {
        parts.close();
    }

    /** Exposed for tests that wait for a new session with the cluster. */
    public long clusterSessionId() {
        return clusterSessionId.getAsLong();
    }

    public boolean isClosed() {
        return parts.isClosed();
    }

    /** Exposed for tests that wait for the read model or stall it. */
    public ReadModel readModel() {
        return views.readModel();
    }

    /** Exposed for tests that use up a firm's threads. */
    public LargeAnswers answers() {
        return views.answers();
    }

    /** Exposed for tests that stall the REST port's event loop. */
    public Context restLoop() {
        return rest.loop();
    }

    /** Exposed for tests that stall the WebSocket port's event loop. */
    public Context webSocketLoop() {
        return webSocket.loop();
    }

    /** Exposed for tests that stall the binary port's event loop. */
    public Context binaryLoop() {
        return binary.loop();
    }

    /** Exposed for tests that make the view skip events. */
    public AccountFeed feed() {
        return views.feed();
    }

    private void start() {
        warnOfInsecureSettings();
        final Vertx vertx = parts.keep(vertx(), part -> StartedParts.await(part.close(), "closing Vert.x"));
        final ClientDriver driver = parts.keep(ClientDriver.launch(ctx.driverContext()));
        final ClusterClientContext clientContext = ctx.clientContext(driver, ctx.key);
        clientContext.unsentTimeoutNs = ctx.limits.leaderTimeout.toNanos();
        // WindowShares divides the second half among firms.
        clientContext.windowSize = 2 * ctx.limits.windowSize;
        clientContext.numbersCommands = true;
        final LeaderRecorder leaders = new LeaderRecorder(InstantSource.system());
        clientContext.leaderListener = leaders;
        final ClusterClient client = parts.keep(ClusterClient.launch(clientContext));
        clusterSessionId = client::clusterSessionId;
        final Metrics metrics = parts.keep(new Metrics("gateway"));
        final Tracing tracing = parts.keep(Tracing.launch("gateway", ctx.trace));

        views = Views.of(ctx, driver, client, vertx, parts);
        channels = new ClientChannels(ctx.connections, views.apiKeys()::firmOf, metrics);
        final Trading trading = Trading.of(ctx, client, views, new RoundTrips(metrics, tracing));
        final JournalFeed journalFeed = createMarketData();
        final ExchangeHistory history = new ExchangeHistory(
                views.history(), views.readModel(), views.orders(), hub, this::onMarketLoop, ctx.limits.readWait);
        final Core core = new Core(
                trading.authenticator(),
                views.instruments(),
                views.readModel(),
                ctx.limits.readWait,
                views.orders(),
                history,
                history,
                new Markets(hub, this::onMarketLoop),
                trading.entry(),
                trading.commands(),
                new EarlierPayments(views.readModel(), views.history(), ctx.limits.readWait),
                trading.rateLimit(),
                views.answers());
        final LedgerClient ledger = new LedgerClient(vertx, ctx.neighbours.ledgerStatusUrls, LEDGER_TIMEOUT);
        final KnownNetworks networks = KnownNetworks.follow(vertx, ledger);
        startWebSocket(vertx, core, views, trading, networks);
        startBinary(vertx, client, core, views, trading, metrics);
        final ClientIdAliases aliases = parts.keep(new ClientIdAliases(core, aliasDatabase()));
        fix.open(vertx, parts, views, trading, core, aliases, webSocket::loop, channels);
        hub.listen(new SnapshotTrades(history, views.instruments(), this::onMarketLoop));
        startFeeds(driver, journalFeed);

        final RestLoad load =
                new RestLoad(ctx.limits.drainQuiet, ctx.nanoClock, channels, trading.backlog(), () -> views.readModel()
                        .status()
                        .awaitsUpgrade());
        final HealthMonitor monitor = startHealth(vertx, client, views, load);
        views.agent().historyLost().thenRun(() -> stopServing(load));
        if (views.history() != null) {
            views.history().refuseWhile(monitor::isLedgerHistoryLost);
        }
        GatewayHealthMetrics.register(metrics, monitor);
        final RestApi api = new RestApi(ctx, vertx, parts, monitor, leaders, metrics);
        rest = api.open(
                trading,
                views.readModel(),
                api.endpoints(
                        core, trading.orders(), ledger, networks, views.apiKeys(), startSpotApi(core, aliases, views)),
                new Destinations(core, ledger, networks),
                load,
                tracing,
                webSocket);
        // Vert.x assigns event loops in turn. Opened earlier, this port would push REST onto the WebSocket's loop.
        api.openInternal();
        parts.keep(load, served -> served.drain(ctx.limits.drainTime, ctx.tlsByProxy));
        LOGGER.info(
                "event=gateway_started rest={}:{} websocket={}:{} binary={} development_mode={}",
                ctx.bindHost,
                restPort(),
                ctx.bindHost,
                webSocketPort(),
                binary == null ? "closed" : ctx.bindHost + ":" + binaryPort(),
                ctx.testAccounts);
    }

    /**
     * Stops serving clients after a loss of history. The process stays up to report the reason, because a supervisor
     * would restart it if it exited, which would hide the loss.
     */
    private void stopServing(final RestLoad load) {
        LOGGER.error(
                "event=gateway_stopped_serving reason=\"{}\"",
                views.readModel().status().problem());
        load.onHistoryLost();
        Daemons.start("gateway-stop-serving", parts::closeSessionPorts);
    }

    private void warnOfInsecureSettings() {
        if (ctx.testAccounts) {
            LOGGER.warn("event=development_mode ################################################################");
            LOGGER.warn(
                    "event=development_mode ENABLE_TEST_ACCOUNTS=true: anybody who reaches this gateway can trade for"
                            + " the test accounts {} to {} without credentials. Never do this with real money.",
                    ctx.firstTestAccount,
                    ctx.firstTestAccount + ctx.testAccountCount - 1);
            LOGGER.warn("event=development_mode ################################################################");
        }
        if (ctx.binary.port != BinaryContext.OFF && !isBinaryServed()) {
            LOGGER.warn("event=binary_port_closed reason=no_tls advice=\"outside development, and on "
                    + "non-loopback addresses, the binary port needs TLS: set BINARY_TLS_CERT_FILE and "
                    + "BINARY_TLS_KEY_FILE, or BINARY_PORT=0 to silence this\"");
        }
        if (ctx.fix.port != FixContext.OFF && !FixPorts.isServed(ctx)) {
            LOGGER.warn("event=fix_ports_closed reason=no_tls_or_postgres advice=\"they need PostgreSQL and, outside "
                    + "development and on non-loopback addresses, TLS: set FIX_TLS_CERT_FILE and FIX_TLS_KEY_FILE, or "
                    + "FIX_PORT=0 to silence this\"");
        }
    }

    private boolean isBinaryServed() {
        return ctx.binary.isServed(ctx.testAccounts, ctx.bindHost);
    }

    private void startWebSocket(
            final Vertx vertx,
            final Core core,
            final Views views,
            final Trading trading,
            final KnownNetworks networks) {
        final AccountStreams streams = new AccountStreams(views.feed(), networks::now, messages -> webSocket
                .loop()
                .runOnContext(done -> webSocket.onAccountMessages(messages)));
        final CandleStreams candles = new CandleStreams(core.history(), core.markets());
        core.markets().hub().listen(candles);
        webSocket = new WebSocketVerticle(
                ctx.http(ctx.webSocketPort),
                core,
                trading.orders(),
                new Subscriptions(
                        core, candles, streams, trading.connections(), ctx.limits.maxSubscriptionsPerConnection),
                channels);
        parts.deploySessionPort(vertx, webSocket, "WebSocket", ctx.webSocketPort, "WS_PORT");
        views.feed().connectionSink(connection -> webSocket.loop().runOnContext(done -> trading.connections()
                .onConnection(connection)));
    }

    private void startBinary(
            final Vertx vertx,
            final ClusterClient client,
            final Core core,
            final Views views,
            final Trading trading,
            final Metrics metrics) {
        if (!isBinaryServed()) {
            return;
        }
        binary = new BinaryVerticle(
                ctx.bindHost,
                ctx.binary,
                ctx.limits.windowSize,
                ctx.accountOrdersPerSecond(),
                new BinaryVerticle.Parts(
                        core,
                        views.feed(),
                        new MissedFills(views.history(), views.instruments()),
                        () -> client.status().connected(),
                        trading.keys(),
                        trading.testAccounts(),
                        trading.sender(),
                        trading.connections(),
                        webSocket::loop,
                        new MarketDataSessions.Parts(core.markets(), core.instruments(), ctx.limits),
                        channels,
                        metrics));
        parts.deploySessionPort(vertx, binary, "the binary protocol", ctx.binary.port, "BINARY_PORT");
    }

    private DataSource aliasDatabase() {
        return ctx.neighbours.postgresUrl.isEmpty()
                ? null
                : GatewayPostgres.connectTo(
                        PostgresServers.primaryOnly(ctx.neighbours.postgresUrl),
                        ctx.neighbours.postgresUser,
                        ctx.neighbours.postgresPassword,
                        "edge-gateway-aliases");
    }

    /** Serves the spot API on the same ports. */
    private MountedApi startSpotApi(final Core core, final ClientIdAliases aliases, final Views views) {
        final Operations operations = new Operations(core, aliases);
        webSocket.serve(new SpotApiSockets(
                new StreamClients(new Streams(core)), new ApiClients(core, operations, views.feed())));
        return new SpotApiEndpoint(core, operations);
    }

    /** Creates the hub, and the feed that supplies it from the read model. */
    private JournalFeed createMarketData() {
        final ReadModel readModel = views.readModel();
        final JournalFeed feed = new JournalFeed(
                views.view(),
                readModel::hasCaughtUp,
                readModel::execute,
                new HubInbox(messages -> hub.onMessages(messages), this::onMarketLoop),
                System::nanoTime);
        hub = new MarketHub(
                feed,
                new PooledSnapshots(views.answers(), this::onMarketLoop),
                () -> !readModel.hasCaughtUp() || readModel.lateness() != null,
                !ctx.neighbours.feeds.isEmpty());
        views.view().books().listener(feed);
        views.feed().marketData(feed);
        return feed;
    }

    private void startFeeds(final ClientDriver driver, final JournalFeed journalFeed) {
        final AtomicReference<FeedSubscriber> subscriber = new AtomicReference<>();
        subscriber.set(new FeedSubscriber(
                driver.aeronDirectoryName(),
                ctx.neighbours.feeds,
                ctx.neighbours.feedLocalHost,
                messages -> onMarketLoop(() -> take(messages, subscriber.get()))));
        final AgentRunner runner = parts.keep(new AgentRunner(
                driver.idle(),
                ex -> LOGGER.error("event=feeds_error", ex),
                null,
                new CompositeAgent(views.agent(), journalFeed, subscriber.get())));
        parts.keep(AgentRunner.startOnThread(runner, Daemons.named("gateway-feeds")), this::abandonStateImage);
    }

    /** Without a cluster, the search for an image would otherwise hold up the shutdown until it times out. */
    private void abandonStateImage(final Thread feeds) {
        if (views.agent().isLoadingImage()) {
            feeds.interrupt();
        }
    }

    private void onMarketLoop(final Runnable task) {
        webSocket.loop().runOnContext(done -> task.run());
    }

    private void take(final List<FeedMessage> messages, final FeedSubscriber subscriber) {
        try {
            hub.onMessages(messages);
        } finally {
            subscriber.done();
        }
    }

    private HealthMonitor startHealth(
            final Vertx vertx, final ClusterClient client, final Views views, final RestLoad load) {
        return parts.keep(HealthPolling.launch(
                        vertx,
                        ctx.members,
                        ctx.neighbours,
                        views.history(),
                        new HealthMonitor.Sources(
                                client::status,
                                views.readModel()::status,
                                hub::status,
                                hub.offersTickers(),
                                views.instruments()::withDelisted,
                                load::connections,
                                webSocket::openConnections,
                                () -> binary == null ? -1 : binary.openSessions(),
                                load::isDraining,
                                ctx.key.publicKeyHex()),
                        ctx.testAccounts,
                        ctx.version))
                .monitor();
    }

    private Vertx vertx() {
        return Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(ctx.restEventLoops
                        + (isBinaryServed() ? 2 : 1)
                        + (FixPorts.isServed(ctx) ? FixPurpose.values().length : 0))
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(2)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    }
}
