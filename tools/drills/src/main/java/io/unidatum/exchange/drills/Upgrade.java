package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.ForcedSuccession;
import io.unidatum.exchange.drills.fault.Stop;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Performs the rolling upgrade of docs/operators/upgrade.md, and kills leaders while the cluster runs mixed builds. */
final class Upgrade {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LEADER_DOWN = Duration.ofSeconds(2);
    private static final List<String> SERVICES = List.of("accounts", "decoin-gate", "vault");

    private final DrillSession session;
    private final RunningExchange exchange;
    private final String prefix;
    private final Map<String, String> before;
    private final List<String> clientErrors = new ArrayList<>();

    Upgrade(
            final DrillSession session,
            final RunningExchange exchange,
            final String prefix,
            final Map<String, String> before) {
        this.session = session;
        this.exchange = exchange;
        this.prefix = prefix;
        this.before = before;
    }

    /**
     * Upgrades every process, then the encoding version.
     *
     * @param withRollback whether to also roll a gateway and a node back to the old build and upgrade them again.
     */
    void run(final DrillTargets targets, final boolean withRollback) {
        requireUpgradeWindow();
        final int version = version(0);
        exchange.run(0, "admin", "snapshot");
        if (withRollback) {
            // Upgrade the development DeCoin node first: new adapters use requests that older builds do not support.
            forward("the DeCoin node of development", "decoin-devnet");
        }
        for (final String part : parts(exchange)) {
            // A service runs only if the settings need it.
            final boolean isAbsent =
                    SERVICES.contains(part) && !exchange.processes().all().containsKey(part);
            if (!RunningExchange.NODES.contains(part) && !isAbsent) {
                forward(SERVICES.contains(part) ? "a service" : "a reader of the journal", part);
            }
        }
        final String leader = targets.leader();
        final List<String> followers = exchange.cluster().followers(TIMEOUT);
        final String first = followers.get(0);
        forward("follower", first);
        if (withRollback) {
            for (final String part : List.of("gateway", first)) {
                exchange.processes().startBy(part, "", before);
                session.inject(new Stop(exchange, "to go back to the old build", part), Duration.ZERO);
            }
            forward("a reader of the journal", "gateway");
            forward("follower", first);
        }
        withOutage(() -> {
            // Start with an ordinary election, which a node of either build may win.
            killLeader(targets);
            makeLeader(targets, first, "a leader of the new build commits with only a follower of the old build");
        });
        forward("follower", followers.get(1));
        withOutage(() ->
                makeLeader(targets, leader, "a leader of the old build commits with only a follower of the new build"));
        forward("leader", leader);
        final int known = knownVersion();
        if (withRollback && version < known) {
            requireRefusalBesideOldGateway(known);
        }
        for (int next = version + 1; next <= known; next++) {
            switchOn(next);
        }
        session.awaitOrders();
        clientErrors.addAll(session.load().counts().errors());
        session.verdict().check("no client saw an error, except while nodes were killed", clientErrors);
    }

    /** The first upgraded process would refuse to start, which the drill would report only as a timeout. */
    private void requireUpgradeWindow() {
        if (knownVersion() < UpgradeWindow.MIN_KNOWN_VERSION) {
            throw new IllegalArgumentException("FROM is too old for this drill. " + UpgradeWindow.ADVICE);
        }
    }

    private int knownVersion() {
        return exchange.nodeHealth(0).path("knownEncodingVersion").asInt();
    }

    /** Injects faults that are not part of an upgrade, and ignores the client errors that they cause. */
    private void withOutage(final Runnable faults) {
        session.load().drain(TIMEOUT);
        clientErrors.addAll(session.load().counts().errors());
        faults.run();
        session.load().drain(TIMEOUT);
        session.load().counts().clearErrors();
    }

    /**
     * Makes the given node the leader. It is the only node that runs its build, so both other nodes must catch up from
     * a leader of a different build.
     */
    private void makeLeader(final DrillTargets targets, final String node, final String promise) {
        if (targets.leader().equals(node)) {
            killLeader(targets);
        }
        session.inject(new ForcedSuccession(exchange, node, promise, session::awaitOrders), Duration.ZERO);
    }

    private void killLeader(final DrillTargets targets) {
        session.inject(targets.kill("leader of a mixed cluster", targets.leader()), LEADER_DOWN);
    }

    /** No setting lists this gateway, so the command has to find it by itself. */
    private void requireRefusalBesideOldGateway(final int version) {
        exchange.processes().startBy("gateway", "", before);
        session.inject(new Stop(exchange, "to go back to the old build", "gateway"), Duration.ZERO);
        final String refusal = exchange.run(1, "admin", "encoding-version", Integer.toString(version));
        session.verdict()
                .check(
                        "the encoding version is refused while an old gateway runs",
                        refusal.contains("the gateway that has"),
                        refusal);
        forward("a reader of the journal", "gateway");
    }

    private void switchOn(final int version) {
        exchange.run(0, "admin", "encoding-version", Integer.toString(version));
        session.note("encoding version " + version + " is switched on");
        Await.until("every node writes the new version", TIMEOUT, () -> RunningExchange.NODES.stream()
                .allMatch(node -> version(RunningExchange.NODES.indexOf(node)) == version));
    }

    private int version(final int member) {
        return exchange.nodeHealth(member).path("encodingVersion").asInt();
    }

    /** Restarts a process on the new build, without setting overrides. */
    private void forward(final String role, final String part) {
        exchange.processes().startBy(part, prefix, Map.of());
        session.inject(new Stop(exchange, role + ", to be upgraded", part), Duration.ZERO);
    }

    /** Returns the processes of a rolling upgrade. Ledgers come first, because new gateways need their new tables. */
    static List<String> parts(final RunningExchange exchange) {
        final List<String> parts = new ArrayList<>(RunningExchange.NODES);
        parts.addAll(SERVICES);
        Map.of("gateway", "GATEWAYS", "market-data", "MARKET_DATA_PUBLISHERS", "ledger", "LEDGERS")
                .forEach((name, setting) -> {
                    for (int copy = 0; copy < exchange.copies(setting); copy++) {
                        parts.add(copy == 0 ? name : name + "-" + copy);
                    }
                });
        parts.sort(Comparator.comparing((final String part) -> !part.startsWith("ledger"))
                .thenComparing(part -> part));
        return parts;
    }
}
