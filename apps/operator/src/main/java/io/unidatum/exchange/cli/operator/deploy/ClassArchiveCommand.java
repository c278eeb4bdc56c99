package io.unidatum.exchange.cli.operator.deploy;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.cluster.Bootstrap;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.RequiredPorts;
import io.unidatum.exchange.cli.settings.NeedsAllCommands;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.marketdata.MarketDataContext;
import io.unidatum.exchange.marketdata.MarketDataPublisher;
import io.unidatum.exchange.node.ExchangeNode;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * {@code exchange train}: runs the components in one JVM and executes a trade, so that their classes are loaded and can
 * be written to the shared class archive at exit. It leaves no data behind.
 */
@Command(name = "train", hidden = true, description = "Part of the build: loads the classes that the processes need.")
public final class ClassArchiveCommand implements Callable<Integer>, NeedsAllCommands {
    /** Whether this JVM can write an AOT cache, which stores method profiles in addition to classes. */
    public static final boolean KEEPS_PROFILES = Runtime.version().feature() >= 25;

    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(45);
    private static final Duration LOAD = Duration.ofSeconds(15);
    private static final long POLL_MS = 50;
    private static final String HOST = "127.0.0.1";
    /** The ports for training lie above those of tests that may run meanwhile, and below the ephemeral ports. */
    private static final int FIRST_PORT = 29_500;

    private static final int LAST_PORT = 32_000;
    private static final int OTHER_PORTS = 8;
    private static final int ATTEMPTS = 100;

    @Spec
    private CommandSpec spec;

    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    /** Creates the command; picocli injects its options. */
    public ClassArchiveCommand() {}

    public ClassArchiveCommand(final CommandSpec spec) {
        this.spec = spec;
    }

    @Override
    public Integer call() throws Exception {
        final Path folder = Files.createTempDirectory("exchange-train");
        try {
            train(folder);
        } finally {
            while (!running.isEmpty()) {
                running.pop().close();
            }
            IoUtil.delete(folder.toFile(), true);
        }
        return 0;
    }

    private void train(final Path folder) throws Exception {
        // Load the classes of every command, which parsing needs.
        spec.root().commandLine().getUsageMessage();
        final int port = freePorts(MemberEndpoints.PORTS_PER_MEMBER + OTHER_PORTS);
        final List<MemberEndpoints> members = MemberEndpoints.parse(HOST, port);
        final ExchangeNodeContext context = new ExchangeNodeContext();
        context.members = members;
        context.memberId = 0;
        context.dataDir = folder.resolve("node");
        context.aeronDirectoryName = folder.resolve("aeron-node").toString();
        launch(ExchangeNode.launch(context));
        final int own = port + MemberEndpoints.PORTS_PER_MEMBER;
        final MarketDataContext ctx = new MarketDataContext();
        ctx.members = members;
        ctx.aeronDirectoryName = folder.resolve("aeron-md").toString();
        ctx.feedPort = own;
        ctx.statusPort = own + 1;
        ctx.redis = RedisAddress.of(HOST, own + 2);
        launch(MarketDataPublisher.launch(ctx));
        final LedgerContext ledgerContext = new LedgerContext();
        ledgerContext.members = members;
        ledgerContext.aeronDirectoryName = folder.resolve("aeron-ledger").toString();
        ledgerContext.statusPort = own + 3;
        ledgerContext.postgres.port = own + 4;
        launch(LedgerAdapter.launch(ledgerContext));
        final Ed25519Key key = Ed25519Key.generate();
        final GatewayContext gateway = new GatewayContext();
        gateway.fix.port = 0;
        gateway.binary.port = 0;
        gateway.neighbours.postgresUrl = "jdbc:postgresql://" + HOST + ":" + (own + 4) + "/exchange";

        gateway.members = members;
        gateway.key = key;
        gateway.aeronDirectoryName = folder.resolve("aeron-gateway").toString();
        gateway.testAccounts = true;
        gateway.restPort = own + 5;
        gateway.webSocketPort = own + 6;
        gateway.statusPort = own + 7;
        gateway.apiMasterSecret = new byte[32];
        launch(EdgeGateway.launch(gateway));
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (Health.of(members.get(0).status()).node().status() != HealthStatus.UP
                || Health.of(HOST + ":" + (own + 5)).code() == 0) {
            if (System.nanoTime() > deadlineNs) {
                return;
            }
            Thread.sleep(POLL_MS);
        }
        Health.of(HOST + ":" + (own + 1));
        Health.of(HOST + ":" + (own + 3));
        trade(members, key.publicKey(), own + 5, deadlineNs);
    }

    private void trade(
            final List<MemberEndpoints> members, final byte[] gateway, final int restPort, final long deadlineNs)
            throws InterruptedException {
        try {
            new Bootstrap(Ed25519Key.generate(), CommandLine.populateCommand(new OperatorSettings()), members, HOST)
                    .run(gateway, null, null, null, true, Math.max(1, deadlineNs - System.nanoTime()));
            final TrainingWorkload trade = new TrainingWorkload(HOST + ":" + restPort);
            trade.make(deadlineNs);
            if (KEEPS_PROFILES) {
                trade.repeat(LOAD);
            }
        } catch (final IOException | CompletionException | UserError ex) {
            // The machine may be too busy to trade in time. Most classes have been loaded anyway.
            spec.commandLine().getErr().println("exchange: nothing was traded: " + ex.getMessage());
        }
    }

    private static int freePorts(final int count) {
        UserError taken = null;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            final int first = ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT - count);
            final RequiredPorts check = new RequiredPorts();
            for (int port = first; port < first + count; port++) {
                check.tcp(HOST, port, "it").udp(HOST, port, "it");
            }
            try {
                check.run();
                return first;
            } catch (final UserError ex) {
                taken = ex;
            }
        }
        throw taken;
    }

    private void launch(final AutoCloseable component) {
        running.push(component);
    }
}
