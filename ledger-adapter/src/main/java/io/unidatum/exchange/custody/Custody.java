package io.unidatum.exchange.custody;

import io.unidatum.exchange.custody.custodian.CustodianApi;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.custody.session.DepositRoute;
import io.unidatum.exchange.custody.session.NetworkHealth;
import io.unidatum.exchange.custody.withdrawals.WithdrawalScreeningAgent;
import io.unidatum.exchange.ledger.CommittedSequence;
import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.Watchdog;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one thread per network alongside the ledger, and serves the deposit and withdrawal endpoints. Thread safe. */
public final class Custody implements LedgerCompanion {
    private static final Logger LOGGER = LoggerFactory.getLogger(Custody.class);

    private final CustodyContext context;
    private final CommittedSequence committed = new CommittedSequence();
    private final CustodyEndpoints endpoints;
    private final OwnAddressEndpoint ownAddresses;
    private final CustodianApi custodian;
    private final HeldItemCounts held;
    private final List<NetworkWatch> watches;
    private final Map<NetworkWatch, Watchdog> watchdogs = new HashMap<>();
    private final Watchdog screening;
    private final Watchdog pausePolling;
    private final Watchdog counting;
    private final List<AgentRunner> runners = new ArrayList<>();
    private final ExecutorService executor = ClusterCommands.threads("withdrawal-checks");
    private volatile PauseWatch pauses;
    private CommandGateway gateway;
    private Terms terms = Terms.always();

    /** Creates the agents without starting them. */
    public Custody(final CustodyContext context) {
        this(context, SystemNanoClock.INSTANCE);
    }

    public Custody(final CustodyContext context, final NanoClock clock) {
        this.context = context;
        watches = new ArrayList<>();
        custodian = new CustodianApi(context.custodianSecret);
        held = new HeldItemCounts(context.retryMs);
        for (final NetworkSettings network : context.networks) {
            if (context.decoinAssets().stream().anyMatch(asset -> network.asset(asset) != null)) {
                throw new IllegalArgumentException(network.name() + " cannot have DEC unless DECOIN_NODE_URL is none");
            }
            if (network.payoutKey() != null && context.vaultUrl == null) {
                throw new IllegalArgumentException(network.name() + " has a payout_key: set VAULT_URL");
            }
            watches.add(new NetworkWatch(network, context));
        }
        watches.forEach(watch -> watchdogs.put(watch, new Watchdog(watch.roleName(), Watchdog.DEFAULT_LIMIT, clock)));
        screening = new Watchdog("withdrawal-checks", Watchdog.DEFAULT_LIMIT, clock);
        pausePolling = new Watchdog("withdrawal-pauses", Watchdog.DEFAULT_LIMIT, clock);
        counting = new Watchdog(held.roleName(), Watchdog.DEFAULT_LIMIT, clock);
        final List<DepositRoute> routes = new ArrayList<>(context.routes);
        watches.forEach(watch -> routes.addAll(watch.routes()));
        endpoints = new CustodyEndpoints(routes, committed, context.readWaitMs);
        ownAddresses = new OwnAddressEndpoint(context.networks);
    }

    @Override
    public String name() {
        return "networks";
    }

    @Override
    public synchronized void cluster(final CommandGateway cluster) {
        gateway = cluster;
    }

    @Override
    public synchronized void terms(final Terms newTerms) {
        terms = newTerms;
        endpoints.terms(newTerms);
        custodian.terms(newTerms);
    }

    @Override
    public synchronized void start(final DataSource dataSource) {
        endpoints.start(new Database(dataSource));
        ownAddresses.start(new Database(dataSource));
        if (gateway != null) {
            custodian.start(context.guard(gateway), new Database(dataSource), creditedHere(), context.commandTimeoutMs);
        }
        pauses = new PauseWatch(new Database(dataSource), context.retryMs);
        run(pausePolling.watch(pauses));
        run(screening.watch(new WithdrawalScreeningAgent(context, gateway, executor, dataSource, terms)));
        held.start(dataSource);
        run(counting.watch(held));
        for (final NetworkWatch watch : watches) {
            watch.start(dataSource, terms, gateway);
            run(watchdogs.get(watch).watch(watch));
        }
    }

    /** Returns the names of the networks whose records include every payment that the vault has signed. */
    public Set<String> recoveredNetworks() {
        return watches.stream()
                .filter(NetworkWatch::hasRecoveredPayments)
                .map(NetworkWatch::name)
                .collect(Collectors.toSet());
    }

    private Set<String> creditedHere() {
        final Set<String> assets = new HashSet<>(context.decoinAssets());
        context.networks.forEach(network -> network.assets().stream()
                .filter(asset -> !asset.isElsewhere())
                .forEach(asset -> assets.add(asset.asset())));
        return assets;
    }

    private void run(final Agent agent) {
        final AgentRunner runner = new AgentRunner(
                new SleepingMillisIdleStrategy(context.pollMs),
                error -> LOGGER.error("event=agent_error agent={}", agent.roleName(), error),
                null,
                agent);
        AgentRunner.startOnThread(runner);
        runners.add(runner);
    }

    @Override
    public void onCommitted(final long sequence) {
        committed.onCommitted(sequence);
    }

    @Override
    public void serve(final StatusServer server) {
        endpoints.serve(server);
        server.serve(OwnAddressEndpoint.PATH, ownAddresses);
        if (!context.custodianSecret.isEmpty()) {
            server.handle(CustodianApi.PATH, custodian);
        }
    }

    @Override
    public void measure(final Metrics metrics) {
        held.measure(metrics);
        screening.measure(metrics);
        pausePolling.measure(metrics);
        counting.measure(metrics);
        watchdogs.values().forEach(watchdog -> watchdog.measure(metrics));
        final HealthMetrics<CustodyHealth> fields = HealthMetrics.of(metrics, this::health);
        fields.gauge("exchange_withdrawals_paused", "Assets whose withdrawals are paused", CustodyHealth::pausedAssets);
        for (final NetworkWatch watch : watches) {
            final String[] label = {"network", watch.name()};
            final HealthMetrics<NetworkHealth> network =
                    fields.part(all -> all.networks().get(watch.name()));
            network.gauge("exchange_network_up", "1 if nothing waits on a network", NetworkHealth::status, label)
                    .gauge(
                            "exchange_network_alarm",
                            "1 if money on a network is in danger",
                            NetworkHealth::alarm,
                            label);
            network.part(NetworkHealth::scan)
                    .gauge("exchange_network_height", "Height of a network's chain", NetworkHealth.Scan::height, label)
                    .gauge(
                            "exchange_network_scanned_height",
                            "Up to which it was read",
                            NetworkHealth.Scan::scannedHeight,
                            label)
                    .gauge("exchange_network_deposits_due", "Deposits to be credited", NetworkHealth.Scan::due, label);
            network.part(NetworkHealth::payouts)
                    .gauge(
                            "exchange_network_reserve",
                            "What is left for fees, in the network's coin",
                            NetworkHealth.Payouts::reserve,
                            label);
        }
    }

    @Override
    public CustodyHealth health() {
        final CustodyHealth paused = pauses == null ? CustodyHealth.INITIAL : pauses.health();
        Diagnosis diagnosis = paused.diagnosis();
        final Map<String, NetworkHealth> networks = new LinkedHashMap<>();
        for (final NetworkWatch watch : watches) {
            final NetworkHealth reported = watch.health();
            final Diagnosis network = watchdogs.get(watch).check(reported.diagnosis());
            networks.put(watch.name(), reported.with(network));
            if (network.status() != HealthStatus.UP && diagnosis.status() == HealthStatus.UP) {
                diagnosis = Diagnosis.degraded(watch.name() + ": " + network.message());
            }
            diagnosis = diagnosis.unlessStuck(network);
        }
        return new CustodyHealth(
                screening.check(counting.check(pausePolling.check(diagnosis))), paused.pausedAssets(), networks);
    }

    @Override
    public synchronized void close() {
        CloseHelper.quietCloseAll(runners);
        executor.shutdownNow();
    }
}
