package io.unidatum.exchange.node.years;

import io.unidatum.exchange.engine.Reference;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.SimulatedNode;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.simulation.Machine;
import io.unidatum.exchange.simulation.World;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One run. Each day the client trades while something goes wrong; then the cluster must be sound again by itself, and
 * the rest of the day is skipped. The first days of a seed are the same however many follow.
 */
public final class Years {
    /** So that even a short run passes a leap day. */
    private static final Instant START = Instant.parse("2028-02-27T23:59:45Z");

    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long RECOVERY_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MOST_LINES_A_DAY = 20_000;
    private static final int MOST_UNANSWERED = 100;
    private static final int DAYS_BETWEEN_COMPARISONS = 30;

    private final List<MemberEndpoints> members = MemberEndpoints.parse("127.0.0.1,127.0.0.1,127.0.0.1", 9_000);
    private final Ed25519Key nodeKey = Ed25519Key.generate();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final Machine clientMachine = new Machine("client");
    private final Map<String, Long> counts = new TreeMap<>();
    private final Judge judge = new Judge();
    private final Path folder;
    private final PrintWriter log;
    private final Random random;
    private final World world;
    private final Faults faults;
    private final boolean isSmall;
    private final int fileSyncLevel;
    private final boolean areOnlyElections;
    private Client client;
    private boolean isTrading;
    private long day;
    private int linesToday;

    private Years(final long seed, final boolean areOnlyElections, final Path folder, final PrintWriter log) {
        this.areOnlyElections = areOnlyElections;
        this.folder = folder;
        this.log = log;
        world = new World(seed, START, this::onLog);
        random = new Random(seed);
        faults = new Faults(world, random, nodes, clientMachine);
        isSmall = (seed & 1) != 0;
        fileSyncLevel = (seed & 2) == 0 ? 0 : 1;
    }

    /**
     * Runs a seed; to be called on a class that a {@code Rewriter} has loaded.
     *
     * @param areOnlyElections whether the only faults are elections that are broken off, several in a row.
     * @return what was counted, by name, and under {@code violation} what went wrong first, if anything did.
     */
    public static Map<String, Object> run(
            final long seed, final int days, final boolean areOnlyElections, final Path folder, final PrintWriter log) {
        final Years years = new Years(seed, areOnlyElections, folder, log);
        years.world.run(() -> years.live(days));
        return years.outcome();
    }

    private void live(final int days) {
        try {
            open();
            while (day < days && judge.violation() == null) {
                day++;
                linesToday = 0;
                liveDay(day == days || day % DAYS_BETWEEN_COMPARISONS == 0);
            }
        } catch (final AssertionError | RuntimeException ex) {
            judge.report(ex instanceof AssertionError ? ex.getMessage() : ex.toString());
            ex.printStackTrace(log);
            nodes.forEach(node -> log.println(node.health()));
        }
    }

    private void open() {
        for (final MemberEndpoints member : members) {
            final SimulatedNode node =
                    new SimulatedNode(world, () -> settings(member.memberId()), judge::witness, this::onNodeFailed);
            nodes.add(node);
            node.start(0);
        }
        world.start(clientMachine, () -> client = new Client(members, folder.resolve("aeron-client"), judge));
        await("a cluster", () -> client != null && isSound());
        for (final Reference.Request request : Reference.opening(world.wallNs() + TimeUnit.SECONDS.toNanos(25))) {
            client.send(request);
            world.scheduler.await(() -> client.unanswered() == 0, RECOVERY_NS);
        }
        world.start(clientMachine, this::trade);
    }

    private void liveDay(final boolean comparesAll) {
        await("a cluster that is sound in the morning", this::isSound);
        isTrading = true;
        world.scheduler.sleep(random.nextLong(TimeUnit.SECONDS.toNanos(1)));
        faults.strike(areOnlyElections);
        isTrading = false;
        await("a cluster that is sound again", this::isSound);
        if (comparesAll) {
            judge.reference.compareStates();
            for (final SimulatedNode node : nodes) {
                judge.compareJournal(node, (long) node.health().get("journalStart"), judge.reference.journalEnd());
            }
        }
        world.skip(day * DAY_NS - world.skippedNs() - world.scheduler.nowNs());
        world.scheduler.sleep(LOOK_NS);
    }

    /** In bursts: a command after a pause costs the simulation as much as many. */
    private void trade() {
        while (true) {
            world.scheduler.await(() -> isTrading && client.unanswered() < MOST_UNANSWERED, Long.MAX_VALUE);
            for (int more = random.nextInt(8); more >= 0; more--) {
                client.send(judge.reference.draw(random, world.wallNs()));
            }
            world.scheduler.sleep(random.nextLong(2 * LOOK_NS));
        }
    }

    /** All commands are answered, all nodes take part and have recorded the whole journal, and no timer is late. */
    private boolean isSound() {
        if (client.unanswered() > 0
                || nodes.stream().filter(SimulatedNode::isLeader).count() != 1) {
            return false;
        }
        for (final SimulatedNode node : nodes) {
            final Map<String, Object> health = node.health();
            if (!health.get("status").equals("UP")
                    || !node.electionState().equals("CLOSED")
                    || !health.get("recordedPosition").equals(judge.reference.journalEnd())) {
                return false;
            }
        }
        return judge.reference.nextDeadline() > world.wallNs() - TimeUnit.HOURS.toNanos(3);
    }

    private void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = world.scheduler.nowNs() + RECOVERY_NS;
        while (judge.violation() == null && !condition.getAsBoolean()) {
            if (world.scheduler.nowNs() > deadlineNs) {
                judge.report("waited 3 minutes in vain for " + what + "; elections: "
                        + nodes.stream().map(SimulatedNode::electionState).toList());
            }
            world.scheduler.sleep(LOOK_NS);
        }
        if (judge.violation() != null) {
            throw new AssertionError(judge.violation());
        }
    }

    /** Odd seeds have a log so small that it wraps, is snapshotted and trimmed all the time. */
    private ExchangeNodeContext settings(final int memberId) {
        final ExchangeNodeContext ctx = new ExchangeNodeContext();
        ctx.members = members;
        ctx.memberId = memberId;
        ctx.dataDir = folder.resolve("node" + memberId);
        ctx.aeronDirectoryName = folder.resolve("aeron" + memberId).toString();
        ctx.fileSyncLevel = fileSyncLevel;
        ctx.storageChecks = false;
        ctx.archiveSegmentLength = JournalLayout.TERM_LENGTH;
        ctx.housekeeping.key = nodeKey;
        if (isSmall) {
            ctx.logTermLength = 256 * 1024;
            ctx.housekeeping.snapshotLogBytes = 32 * 1024;
            ctx.housekeeping.intervalNs = TimeUnit.SECONDS.toNanos(2);
        }
        return ctx;
    }

    private void onNodeFailed(final Throwable cause) {
        count("node_exits");
    }

    private void onLog(final Machine machine, final String line) {
        log.println(Instant.ofEpochSecond(0, world.wallNs()) + " " + machine.name + " " + line);
        if (++linesToday == MOST_LINES_A_DAY) {
            judge.report("the process log is flooded: " + machine.name + " "
                    + line.lines().findFirst().orElse(""));
        } else if (line.contains("journal diverges")) {
            judge.report(machine.name + " " + line);
        } else if (line.contains("node started:")) {
            count("node_starts");
        } else if (line.contains("snapshot written:")) {
            count("snapshots");
        } else if (line.contains("trimmed: what=")) {
            count("trims");
        } else if (line.contains("this node cannot catch up")) {
            // As the line tells the operator to.
            count("nodes_left_behind");
            nodes.stream()
                    .filter(node -> node.machine == machine)
                    .forEach(node -> world.scheduler.after(0, () -> {
                        node.wipe();
                        node.start(LOOK_NS);
                    }));
        }
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }

    private Map<String, Object> outcome() {
        final Map<String, Object> outcome = new LinkedHashMap<>();
        outcome.put("days", day);
        outcome.put("lived_seconds", TimeUnit.NANOSECONDS.toSeconds(world.scheduler.nowNs()));
        outcome.put("commands", client == null ? 0 : client.answered());
        outcome.put("packets", world.network.packets());
        outcome.put("faults", faults.count());
        outcome.put("terms", judge.terms());
        outcome.putAll(counts);
        outcome.put("hash", Long.toHexString(world.hash()));
        if (judge.violation() != null) {
            outcome.put("violation", judge.violation());
        }
        return outcome;
    }
}
