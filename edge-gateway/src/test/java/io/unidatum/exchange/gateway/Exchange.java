package io.unidatum.exchange.gateway;

import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.gateway.core.view.ReadModelStatus;
import io.unidatum.exchange.marketdata.MarketDataContext;
import io.unidatum.exchange.marketdata.MarketDataPublisher;
import io.unidatum.exchange.node.ExchangeTestCluster;
import io.unidatum.exchange.node.FreePorts;
import io.unidatum.exchange.node.TestCommands;
import io.unidatum.exchange.node.TestSession;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.SetAccountLimitsEncoder;
import io.unidatum.exchange.sbe.order.SetApiKeyEncoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A real cluster, a market data publisher and the gateways over them. Methods that change the exchange return once
 * every running gateway has seen the change. Most tests use a {@link Sandbox} instead; only those that break a server
 * or change exchange-wide state launch an exchange of their own. Not thread safe.
 */
public final class Exchange implements AutoCloseable {
    public static final byte[] MASTER_SECRET = "a master secret for tests only".getBytes(StandardCharsets.US_ASCII);
    public static final int ACCOUNTS = 13;

    private static final int NO_REDIS = 0;

    private static Exchange shared;

    private final ExchangeTestCluster cluster;
    private final List<EdgeGateway> gateways = new CopyOnWriteArrayList<>();
    private final int feedPort;
    private MarketDataPublisher publisher;

    private Exchange(final ExchangeTestCluster cluster, final int redisPort) {
        this.cluster = cluster;
        cluster.bootstrap(ACCOUNTS);
        feedPort = FreePorts.basePort(1);
        startPublisher(redisPort);
    }

    /** Returns the exchange shared by all tests in this JVM that inject no faults. */
    public static synchronized Exchange shared() {
        if (shared == null) {
            shared = launch(1);
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
        }
        return shared;
    }

    /** Launches an exchange without Redis. */
    public static Exchange launch(final int members) {
        return launch(members, NO_REDIS);
    }

    public static Exchange launch(final int members, final int redisPort) {
        return new Exchange(ExchangeTestCluster.launch(members), redisPort);
    }

    /** Launches one node that flushes its log. It still accepts sessions while its disk is stalled. */
    public static Exchange launchDurable() {
        return new Exchange(ExchangeTestCluster.launch(1, ctx -> ctx.fileSyncLevel = 1), NO_REDIS);
    }

    public ExchangeTestCluster cluster() {
        return cluster;
    }

    public MarketDataPublisher publisher() {
        return publisher;
    }

    public void startPublisher(final int redisPort) {
        try {
            final MarketDataContext context = new MarketDataContext();
            context.members = cluster.members();
            context.feedPort = feedPort;
            context.statusPort = feedPort + 1;
            // Without Redis, point the publisher at an unused port in its own reserved range, so that it cannot connect
            // to another test's server.
            context.redis = RedisAddress.of("127.0.0.1", redisPort == NO_REDIS ? feedPort + 2 : redisPort);
            publisher = MarketDataPublisher.launch(context);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the endpoints of the market data feed. */
    public List<String> feeds() {
        return List.of("127.0.0.1:" + feedPort);
    }

    public void stopPublisher() {
        publisher.close();
    }

    /** Starts a gateway and waits until it takes orders and knows all order books. */
    public EdgeGateway gateway(final Consumer<GatewayContext> settings) {
        final EdgeGateway gateway = startGateway(settings);
        new RestClient(gateway.restPort()).awaitReady();
        return gateway;
    }

    /** Starts a gateway, in development mode by default, without waiting for it. It is closed with the exchange. */
    public EdgeGateway startGateway(final Consumer<GatewayContext> settings) {
        final GatewayContext ctx = new GatewayContext();
        ctx.restPort = 0;
        ctx.webSocketPort = 0;
        ctx.members = cluster.members();
        ctx.key = cluster.gatewayKey();
        ctx.testAccounts = true;
        ctx.apiMasterSecret = MASTER_SECRET;

        ctx.neighbours.feeds = feeds();
        ctx.limits.drainQuiet = Duration.ZERO;

        settings.accept(ctx);
        final EdgeGateway gateway = EdgeGateway.launch(ctx);
        gateways.removeIf(EdgeGateway::isClosed);
        gateways.add(gateway);
        return gateway;
    }

    /** Creates an API key with read permission and, optionally, trade permission. */
    public long createApiKey(final long account, final boolean mayTrade, final boolean enabled) {
        final long apiKeyId = new Random().nextLong(1, Long.MAX_VALUE);
        setApiKey(account, apiKeyId, 1, mayTrade, enabled);
        return apiKeyId;
    }

    /** Creates an API key that is restricted to the given IP networks. */
    public long createApiKey(final long account, final String networks) {
        final long apiKeyId = new Random().nextLong(1, Long.MAX_VALUE);
        setApiKey(account, apiKeyId, 1, true, true, networks);
        return apiKeyId;
    }

    public void setApiKey(
            final long account,
            final long apiKeyId,
            final int generation,
            final boolean mayTrade,
            final boolean enabled) {
        setApiKey(account, apiKeyId, generation, mayTrade, enabled, "");
    }

    private void setApiKey(
            final long account,
            final long apiKeyId,
            final int generation,
            final boolean mayTrade,
            final boolean enabled,
            final String networks) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final SetApiKeyEncoder encoder =
                new SetApiKeyEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        final Random random = new Random();
        final long high = random.nextLong();
        final long low = random.nextLong();
        final CommandHeaderEncoder header = encoder.header();
        header.requestIdHigh(high).requestIdLow(low).account(account).actor(0).connectionId(0);
        header.validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.SECONDS.toNanos(25));
        encoder.apiKeyId(apiKeyId).generation(generation);
        encoder.permissions().clear().read(true).trade(mayTrade);
        encoder.enabled(enabled ? BooleanType.TRUE : BooleanType.FALSE).networks(networks);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
        operate(new TestCommands.Command(new UnsafeBuffer(buffer, 0, length), high, low));
    }

    /** Sets an account's limits in an instrument; 0 means no limit. */
    public void setAccountLimits(
            final long account,
            final long instrumentId,
            final long maxOrderQuantity,
            final long maxOrderNotional,
            final long maxPosition) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final SetAccountLimitsEncoder encoder =
                new SetAccountLimitsEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        final Random random = new Random();
        final long high = random.nextLong();
        final long low = random.nextLong();
        final CommandHeaderEncoder header = encoder.header();
        header.requestIdHigh(high).requestIdLow(low).account(account).actor(0).connectionId(0);
        header.validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.SECONDS.toNanos(25));
        encoder.instrumentId(instrumentId)
                .maxOrderQuantity(maxOrderQuantity)
                .maxOrderNotional(maxOrderNotional)
                .maxPosition(maxPosition)
                .reason("test");
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
        operate(new TestCommands.Command(new UnsafeBuffer(buffer, 0, length), high, low));
    }

    public void limitSpending(final long account, final long apiKeyId, final SpendingLimit limit) {
        operate(account, command -> limit.encode(command, apiKeyId));
    }

    public void operate(final long account, final Consumer<CommandEncoder> encoding) {
        operate(command(account, encoding));
    }

    public static TestCommands.Command command(final long account, final Consumer<CommandEncoder> encoding) {
        final long id = new Random().nextLong();
        final CommandEncoder command = new CommandEncoder()
                .requestId(id, id)
                .account(account)
                .validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.SECONDS.toNanos(25));
        encoding.accept(command);
        return new TestCommands.Command(new UnsafeBuffer(command.buffer(), 0, command.length()), id, id);
    }

    public void operate(final TestCommands.Command... commands) {
        awaitSeen(commit(commands));
    }

    /** Sends operator commands without waiting for any gateway, and returns the sequence of their last event. */
    public long commit(final TestCommands.Command... commands) {
        long sequence = 0;
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            for (final TestCommands.Command command : commands) {
                sequence = Math.max(
                        sequence, ExchangeTestCluster.accept(operator, command).lastSequence());
            }
        }
        return sequence;
    }

    /** Waits until every running gateway has seen an event, such as that of an order placed at another gateway. */
    public void awaitSeen(final long sequence) {
        for (final EdgeGateway gateway : gateways) {
            await("a gateway to see event " + sequence).until(() -> {
                final ReadModelStatus view = gateway.readModel().status();
                return view.sequence() >= sequence || view.historyLost() || gateway.isClosed();
            });
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(gateways);
        gateways.clear();
        CloseHelper.quietClose(publisher);
        cluster.close();
    }
}
