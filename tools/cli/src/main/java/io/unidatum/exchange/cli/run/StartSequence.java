package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.demo.SimulatedTraders;
import io.unidatum.exchange.cli.embedded.PostgresServer;
import io.unidatum.exchange.cli.embedded.RedisServer;
import io.unidatum.exchange.cli.memory.ProcessReport;
import io.unidatum.exchange.cli.operator.admin.cluster.Bootstrap;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.running.ProcessNames;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts all processes in parallel, with each step waiting only for its dependencies. Prints progress and then the
 * welcome message.
 */
final class StartSequence {
    private static final long POLL_MS = 50;
    private static final long HEALTHY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final String HEALTH = "the exchange to become healthy";

    private final RunOptions options;
    private final LocalExchange exchange;
    private final LocalDataFolder folder;
    private final Supervisor supervisor;
    private final RunConsole console;
    private final StartProgress progress;
    private final StartDeadline deadline;
    private final RunUpgrade upgrade;

    StartSequence(
            final RunOptions options,
            final LocalExchange exchange,
            final LocalDataFolder folder,
            final Supervisor supervisor,
            final RunConsole console) {
        this.options = options;
        this.exchange = exchange;
        this.folder = folder;
        this.supervisor = supervisor;
        this.console = console;
        this.upgrade = new RunUpgrade(options, exchange, folder, console);
        this.progress = new StartProgress(processCount(exchange), console::line, System::nanoTime);
        this.deadline = new StartDeadline(
                Duration.ofSeconds(options.run.startTimeoutSeconds), this::replayedSequence, System::nanoTime);
    }

    /**
     * Starts everything.
     *
     * @param restore replaces the data before the nodes start, and repairs it before customers can connect.
     * @throws UserError if something does not start.
     */
    void run(final RunSecrets secrets, final SimulatedTraders traders, final Optional<RunRestore> restore)
            throws InterruptedException {
        console.line("Starting the exchange in " + folder.root());
        final ExecutorService executor = Executors.newCachedThreadPool(Daemons.named("start"));
        final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Daemons.named("progress"));
        timer.scheduleWithFixedDelay(progress::remind, 1, 1, TimeUnit.SECONDS);
        try {
            if (restore.isPresent()) {
                servers(executor);
                restoreStep(restore.get()::replaceData);
            }
            final boolean mayBeOld = !options.firstSite.isSet() && upgrade.mayBeDue();
            final List<Future<?>> tasks = new ArrayList<>();
            for (final MemberEndpoints member : exchange.members()) {
                supervisor.start(exchange.node(member));
                tasks.add(executor.submit(() -> awaitReady("node-" + member.memberId())));
            }
            if (restore.isEmpty()) {
                tasks.add(executor.submit(() -> servers(executor)));
            }
            if (exchange.ownDevnet()) {
                supervisor.start(exchange.devnet());
                tasks.add(executor.submit(() -> awaitReady(ProcessNames.DEVNET)));
            }
            exchange.ethereum().ifPresent(node -> {
                supervisor.start(exchange.ethereum(node));
                tasks.add(executor.submit(() -> awaitReady(ProcessNames.ETHEREUM)));
            });
            if (exchange.ownGate()) {
                supervisor.start(exchange.gate());
                tasks.add(executor.submit(() -> awaitReady(ProcessNames.GATE)));
            }
            final List<ProcessSpec> copies = exchange.copies();
            if (restore.isPresent()) {
                upgradeData(secrets, tasks);
                startRestored(copies, restore.get());
            } else {
                if (mayBeOld) {
                    upgradeData(secrets, tasks);
                }
                copies.forEach(supervisor::start);
            }
            if (!options.firstSite.isSet()) {
                tasks.add(executor.submit(() -> bootstrap(secrets)));
            }
            for (final Future<?> task : tasks) {
                get(task);
            }
            if (options.firstSite.isSet()) {
                console.line("The exchange is ready as a second site: it serves once it is promoted.");
                return;
            }
            if (options.run.bulkImport && !mayBeOld) {
                console.line("The exchange is ready for a bulk import: it serves after 'exchange upgrade'.");
                return;
            }
            upgrade.onCurrent();
            for (final ProcessSpec copy : copies) {
                awaitReady(copy.name());
            }
            awaitHealthy();
            warnOfCapacity();
            if (options.gateway.ctx.simulatedTraders) {
                // The welcome message suggests a market order, which needs quotes.
                traders.start();
            }
        } finally {
            timer.shutdownNow();
            executor.shutdownNow();
        }
        new Welcome(options, exchange, folder).print(console, progress.elapsedSeconds());
    }

    /** Waits for the nodes and servers that are starting, and upgrades their data if it is an earlier release's. */
    private void upgradeData(final RunSecrets secrets, final List<Future<?>> starts) throws InterruptedException {
        for (final Future<?> start : starts) {
            get(start);
        }
        awaitLeader();
        upgrade.run(secrets.operator());
        deadline.onProgress();
    }

    private void startRestored(final List<ProcessSpec> copies, final RunRestore restore) throws InterruptedException {
        restoreStep(restore::haltMarkets);
        final Map<Boolean, List<ProcessSpec>> byNeed = copies.stream()
                .collect(Collectors.partitioningBy(copy -> copy.name().startsWith(ProcessNames.LEDGER)
                        || copy.name().equals(ProcessNames.VAULT)));
        byNeed.get(true).forEach(supervisor::start);
        supervisor.awaitReady(ProcessNames.LEDGER, deadline::hasPassed);
        restoreStep(restore::repair);
        byNeed.get(false).forEach(supervisor::start);
    }

    private void restoreStep(final RestoreStep step) throws InterruptedException {
        step.run();
        deadline.onProgress();
    }

    @FunctionalInterface
    private interface RestoreStep {
        void run() throws InterruptedException;
    }

    private static int processCount(final LocalExchange exchange) {
        final long optional = Stream.of(
                        exchange.ownPostgres(),
                        exchange.ownRedis(),
                        exchange.ownDevnet(),
                        exchange.ownGate(),
                        exchange.ethereum().isPresent())
                .filter(Boolean::booleanValue)
                .count();
        return exchange.members().size() + exchange.copies().size() + (int) optional;
    }

    /** Starts PostgreSQL and Redis. Processes that depend on them wait for them on their own. */
    private Void servers(final ExecutorService executor) throws InterruptedException {
        final Optional<RedisServer> redis = exchange.redisServer();
        final CompletableFuture<Void> redisReady = CompletableFuture.runAsync(
                () -> redis.ifPresent(server -> {
                    server.prepare();
                    supervisor.start(exchange.redis(server));
                    await(ProcessNames.REDIS);
                }),
                executor);
        final Optional<PostgresServer> postgres = exchange.postgresServer();
        if (postgres.isPresent()) {
            // Unless the build has prepared it, the first start extracts the server and creates its database.
            progress.onWaiting(ProcessNames.POSTGRES);
            postgres.get().prepare();
            supervisor.start(exchange.postgres(postgres.get()));
            awaitReady(ProcessNames.POSTGRES);
        }
        try {
            redisReady.join();
        } catch (final CompletionException ex) {
            throw asUserError(ex.getCause());
        }
        return null;
    }

    private Void bootstrap(final RunSecrets secrets) throws InterruptedException {
        final String mark = LocalDataFolder.bootstrapLine(
                List.of(
                        secrets.operator().publicKeyHex(),
                        secrets.gateway().publicKeyHex(),
                        secrets.adapter().publicKeyHex(),
                        secrets.node().publicKeyHex(),
                        secrets.accounts().publicKeyHex()),
                exchange.testAccounts());
        try {
            if (Files.exists(folder.bootstrapMark())
                    && Files.readString(folder.bootstrapMark()).strip().equals(mark)) {
                return null;
            }
            final String step = "assets, instruments" + (exchange.testAccounts() ? " and test accounts" : "");
            progress.onWaiting(step);
            awaitLeader();
            final long timeoutNs = TimeUnit.SECONDS.toNanos(options.run.startTimeoutSeconds);
            new Bootstrap(secrets.operator(), options.operator, exchange.members(), exchange.host())
                    .withdrawing(exchange.ethereum().isPresent() ? Set.of("DEC", "ETH", "USD") : Set.of("DEC"))
                    .bulkImport(options.run.bulkImport)
                    .run(
                            secrets.gateway().publicKey(),
                            secrets.adapter().publicKey(),
                            secrets.node().publicKey(),
                            secrets.accounts().publicKey(),
                            exchange.testAccounts(),
                            timeoutNs);
            Files.writeString(folder.bootstrapMark(), mark + "\n");
            deadline.onProgress();
            progress.onDone(step, "set up");
            return null;
        } catch (final IOException ex) {
            throw new UserError(folder.bootstrapMark() + " cannot be written");
        }
    }

    private void awaitLeader() throws InterruptedException {
        while (exchange.members().stream()
                .noneMatch(member -> Health.of(member.status()).node().isLeader())) {
            pause("the cluster has not elected a leader in time: see the logs of the nodes in " + folder.logs());
        }
    }

    /**
     * Waits until the exchange is healthy. After a timeout, it prints a warning and continues if the exchange at least
     * accepts orders, because a DeCoin node can be down for days.
     */
    private void awaitHealthy() throws InterruptedException {
        progress.onWaiting(HEALTH);
        final long healthyByNs = System.nanoTime() + HEALTHY_TIMEOUT_NS;
        while (true) {
            final Health.Response response = Health.of(exchange.gatewayStatus(0));
            if (response.summary().status().equals("healthy")) {
                return;
            }
            if (response.ok() && System.nanoTime() > healthyByNs) {
                console.line("Warning: the exchange runs, but " + unhealthy(response));
                return;
            }
            pause("the exchange has not become healthy in time: " + unhealthy(response));
        }
    }

    /**
     * Prints capacity warnings. All instances of a journal reader have the same heap size, so only the first is
     * queried.
     */
    private void warnOfCapacity() {
        final List<ProcessReport> readers = new ArrayList<>();
        readers.add(ProcessReport.fetch(ProcessNames.GATEWAY, exchange.gatewayStatus(0)));
        if (exchange.publishers() > 0) {
            readers.add(ProcessReport.fetch(ProcessNames.MARKET_DATA, exchange.marketDataStatus(0)));
        }
        readers.add(ProcessReport.fetch(ProcessNames.LEDGER, exchange.ledgerStatus(0)));
        CapacityWarnings.of(ProcessReport.ofNodes(exchange.members()), readers).forEach(console::line);
    }

    private static String unhealthy(final Health.Response health) {
        final List<String> names = new ArrayList<>();
        health.components().ifPresent(components -> {
            for (final String name : GatewayHealth.Components.NAMES) {
                final GatewayHealth.Condition condition = components.condition(name);
                if (condition.status() != HealthStatus.UP && condition.status() != HealthStatus.NOT_CONFIGURED) {
                    names.add(name + " is " + condition.status() + " " + Objects.toString(condition.problem(), ""));
                }
            }
        });
        if (!names.isEmpty()) {
            return String.join(", ", names);
        }
        final String reason = health.summary().reason();
        return reason.isEmpty() ? "the gateway does not answer" : reason;
    }

    private void pause(final String late) throws InterruptedException {
        if (deadline.hasPassed()) {
            throw new UserError(late);
        }
        Thread.sleep(POLL_MS);
    }

    private Void awaitReady(final String name) throws InterruptedException {
        progress.onWaiting(name);
        supervisor.awaitReady(name, deadline::hasPassed);
        deadline.onProgress();
        progress.onReady(name);
        return null;
    }

    private void await(final String name) {
        try {
            awaitReady(name);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new UserError("interrupted");
        }
    }

    private long replayedSequence() {
        return exchange.members().stream()
                .map(member -> Health.of(member.status()).node())
                .filter(health ->
                        health.consensus().election() || !health.journal().journalLive())
                .mapToLong(health -> health.lastSequenceOr(0))
                .max()
                .orElse(0);
    }

    private static void get(final Future<?> task) throws InterruptedException {
        try {
            task.get();
        } catch (final ExecutionException ex) {
            throw asUserError(ex.getCause());
        }
    }

    private static RuntimeException asUserError(final Throwable cause) {
        return cause instanceof RuntimeException runtime ? runtime : new IllegalStateException(cause);
    }
}
