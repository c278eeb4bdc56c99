package io.unidatum.exchange.benchmarks.capacity;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.path.BulkSender;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Takes one exchange through the drill's steps. A step ends when all nodes and readers have caught up with it. */
final class CapacityRun {
    private static final String OPEN_ORDERS = "SELECT count(*) FROM orders WHERE status IN (1, 2)";
    private static final List<Long> TEST_ACCOUNTS = List.of(1001L, 1002L);

    private final RunningExchange exchange;
    private final Size size;
    private final Results results;
    private final Observer observer;
    private final BulkSender operator;
    private final BulkSender gateway;
    private final Audience audience;
    private final Population population;

    CapacityRun(final RunningExchange exchange, final Size size, final Results results, final Cleanup cleanup)
            throws IOException {
        this.exchange = exchange;
        this.size = size;
        this.results = results;
        observer = new Observer(exchange);
        final ClientDriver driver = cleanup.add(ClientDriver.launch(new ClientDriverContext()));
        operator = cleanup.add(new BulkSender(exchange, driver, "operator"));
        gateway = cleanup.add(new BulkSender(exchange, driver, "gateway"));
        audience = cleanup.add(new Audience(exchange, size));
        population = new Population(size, observer, operator, gateway);
    }

    void run() throws Exception {
        // The readers of the journal wait for the upgrade.
        undisturbed("markets", population::createMarkets, () -> {});
        undisturbed("accounts", population::createCustomers, () -> {});
        undisturbed("upgrade", this::upgrade);
        undisturbed("trades", population::trade);
        undisturbed("orders", population::placeOrders);
        undisturbed("websockets", audience::connect);
        Responsiveness.measure(exchange, results);
        undisturbed("snapshot", this::snapshot);

        kill("leader", exchange.cluster().leader(Observer.TIMEOUT));
        results.expect("the WebSockets outlive the leader", 0L, audience.closed());
        kill("gateway", "gateway");
        audience.connect();
        expectOpenOrders("after the kills", size.filled(Resource.ORDERS));
        undisturbed("reconcile", this::reconcile);

        undisturbed("limits", new Overload(exchange, size.limits(), population, operator, gateway, results)::run);
        results.expect("the limit on WebSockets holds", 503, audience.statusOfAnother());
        final Capacity usage = observer.usage();
        for (final Resource resource : Resource.values()) {
            results.figure("used." + resource.label(), usage.get(resource), "items");
        }
        Heaps.measure(exchange, results);

        makeRoomForTheProbe();
        undisturbed("cancel_all", this::cancelAll);
        expectOpenOrders("at the end", 0);
        results.check("every WebSocket shows the empty book", audience.awaitEmptyBooks());
        undisturbed("reconcile_again", this::reconcile);
    }

    /**
     * Switches to the latest encoding version, and sets the capacity limits. The initial data was loaded under an older
     * version, which does not require signed commands.
     */
    private void upgrade() {
        exchange.run(0, "upgrade", "--yes", "--have-backup");
        observer.awaitReaders();
        exchange.run(0, "admin", "encoding-version", Integer.toString(EncodingVersions.LAST));
        operator.expectProofs();
        gateway.expectProofs();
        final List<String> command = new ArrayList<>(List.of("admin", "capacity", "--reason=capacity drill"));
        for (final Resource resource : Resource.values()) {
            command.add("--" + resource.label().replace('_', '-') + "="
                    + size.limits().get(resource));
        }
        System.out.println(exchange.run(0, command.toArray(String[]::new)));
    }

    private void snapshot() {
        try (LatencyProbe probe = new LatencyProbe(exchange)) {
            System.out.println(exchange.run(0, "admin", "snapshot"));
            results.figure("snapshot_pause", probe.longestPauseMs(), "ms");
            results.check("every order succeeds during the snapshot", probe.errors());
        }
    }

    /** Empties the probe's market, and allows the position that its orders could create. The limits are exhausted. */
    private void makeRoomForTheProbe() {
        for (final long account : TEST_ACCOUNTS) {
            results.expect(
                    "account " + account + " cancels its orders",
                    200,
                    exchange.trader(account).cancelAllAsync().join().status());
        }
        final long positions = size.limits().get(Resource.POSITIONS) + 1;
        exchange.run(0, "admin", "capacity", "--positions=" + positions, "--force", "--reason=capacity drill");
    }

    /** Cancels all orders, and measures how long that delays an order in a market that has none to cancel. */
    private void cancelAll() throws Exception {
        try (LatencyProbe probe = new LatencyProbe(exchange)) {
            results.time("cancel_command", () -> System.out.println(exchange.run(0, "admin", "mass-cancel", "all")));
            observer.awaitReaders();
            results.figure("cancel_pause", probe.longestPauseMs(), "ms");
            results.check("every order of another market succeeds during the cancel", probe.errors());
        }
    }

    private void reconcile() {
        exchange.run(0, "reconcile");
    }

    private void kill(final String role, final String process) throws Exception {
        try (LatencyProbe probe = new LatencyProbe(exchange)) {
            results.time(role + "_restart", () -> {
                final long pid = exchange.processes().pid(process);
                exchange.processes().kill(process);
                exchange.processes().awaitRestart(process, pid, Observer.TIMEOUT);
                observer.awaitReaders();
            });
            results.figure(role + "_outage", probe.longestPauseMs(), "ms");
        }
        observer.awaitReaders();
    }

    private void expectOpenOrders(final String when, final long count) throws SQLException {
        for (int member = 0; member < RunningExchange.NODES.size(); member++) {
            results.expect(
                    "node-" + member + " has the open orders " + when,
                    count,
                    observer.usage(member).orders());
        }
        results.expect(
                "PostgreSQL has the open orders " + when, count, new LedgerQueries(exchange).number(OPEN_ORDERS));
    }

    private void undisturbed(final String name, final Results.Step step) throws Exception {
        undisturbed(name, step, observer::awaitReaders);
    }

    private void undisturbed(final String name, final Results.Step step, final Runnable settle) throws Exception {
        final List<Object> before = disturbances();
        results.time(name, () -> {
            step.run();
            settle.run();
        });
        results.expect("the step '" + name + "' costs no election, process, session or socket", before, disturbances());
    }

    private List<Object> disturbances() {
        return List.of(observer.disturbances(), operator.sessionId(), gateway.sessionId(), audience.closed());
    }
}
